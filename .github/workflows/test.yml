# The linters, the usual run, and each group of tests on a machine of its own.
name: Test

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

# Named, so that a failure inside a pipe fails the step.
defaults:
  run:
    shell: bash

jobs:
  lint:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: ./.github/actions/tools
      - run: sudo --preserve-env=JAVA_HOME,MAMBA_EXE deploy/lint.sh --all

  plan:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      groups: ${{ steps.list.outputs.groups }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - id: list
        run: |
          groups=$(deploy/test.sh --all --list | sed -n 's/[.].*//p' | jq --raw-input --null-input --compact-output '[inputs] | unique')
          echo "groups=$groups" >>"$GITHUB_OUTPUT"

  test:
    needs: plan
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        # The usual run is one of them.
        group: ${{ fromJSON(needs.plan.outputs.groups) }}
    env:
      GROUP: ${{ matrix.group }}
      MUSTER_NEED_ALL: "yes"
    steps:
      - uses: actions/checkout@v5
        with:
          # The group upgrade builds the last release.
          fetch-depth: 0
          persist-credentials: false
      - uses: ./.github/actions/tools
      - name: Remove the runner's Docker, because the tests install their own
        run: sudo apt-get purge --yes 'docker-ce*' containerd.io
      - run: sudo --preserve-env=JAVA_HOME,MAMBA_EXE,MUSTER_NEED_ALL deploy/test.sh --group "$GROUP"
      - if: failure()
        run: sudo chmod -R a+rX deploy/target/test-results
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: logs-${{ matrix.group }}
          path: deploy/target/test-results
