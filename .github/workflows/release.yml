# A tag such as v1.2.3 runs all tests, builds the packages, and makes a draft of the release.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

# Named, so that a failure inside a pipe fails the step.
defaults:
  run:
    shell: bash

jobs:
  test:
    uses: ./.github/workflows/test.yml

  release:
    needs: test
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Check that the tag is the version in the pom
        run: grep -F "<revision>${GITHUB_REF_NAME#v}</revision>" pom.xml
      - uses: ./.github/actions/tools
      - run: sudo --preserve-env=JAVA_HOME deploy/host-setup.sh --package
      - run: sudo --preserve-env=JAVA_HOME deploy/dist/release.sh
      - name: Make the draft, with the first section of the changelog
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          awk '/^## / { sections++; next } sections == 1' CHANGELOG.md |
            gh release create "$GITHUB_REF_NAME" --draft --verify-tag --notes-file - deploy/dist/target/{muster*,SHA256SUMS}
