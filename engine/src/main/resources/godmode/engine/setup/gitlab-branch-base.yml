    - | # a branch is compared with the commit at which it left the default branch
      if [ "$CI_COMMIT_BRANCH" != "$CI_DEFAULT_BRANCH" ]; then
        git fetch --quiet origin "$CI_DEFAULT_BRANCH"
        GODMODE_COMPARE=--since=$(git merge-base FETCH_HEAD HEAD)
      fi
