# What godmode reviews in this repository, and how strictly.
schema: 1

# The lowest severity that fails the check: error, warning, info or never.
fail-on: error

# With --since: the severity of a change that loses data or the tolerance of one failure.
regressions: error

# With --since or a Terraform plan: the severity of a change that is dangerous to apply.
transitions: error

# Newer kinds of findings that fail the check. With not-judged, each "check this" fails it, too.
enforce: [changes]

# Known findings, which do not fail. Update with 'godmode distributed --validate --write-baseline'.
baseline: .godmode/baseline.json

# Paths to skip, such as examples that nobody runs:
# paths: {ignore: [examples/**]}

# The environment of files whose names do not show it:
# environments:
#   - {files: "deploy/live/**", name: production}

# Preview rules to switch on ('godmode rules' lists them):
# preview: [chatty-calls]

# Lower the severity of a rule:
# severities: {shared-database: info}
