    # The other jobs run in branch pipelines. A rule for merge requests would start a second pipeline with only
    # this job, and "Pipelines must succeed" would check that one instead.
    - if: $CI_COMMIT_BRANCH
