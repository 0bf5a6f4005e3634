# Reviews the design of the distributed system in this repository. Written by 'godmode init'.
name: godmode

on:
  pull_request:
  push:
    branches: [@BRANCHES@]

permissions:
  actions: read # for code scanning in a private repository
  contents: read
  pull-requests: write # for the comment
  security-events: write # for code scanning

jobs:
  review:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 2 # a pull request is a merge commit; its first parent is the base
@FETCH@      - uses: @ACTION@
        with:
          path: @PATH@
          since: ${{ github.event_name == 'pull_request' && 'HEAD^1' || '' }}
