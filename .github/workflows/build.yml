name: Build

on:
  push:
  pull_request:

permissions:
  contents: read

jobs:
  verify:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the linter compares with the first release
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          check-latest: true # Faultline patches JDK internals, so test each update
          cache: maven
      - uses: actions/setup-node@v7
        with: { node-version: 26 }
      - run: .ci/run -Pextended
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-reports
          path: "**/target/surefire-reports"

  # The README's first command, which ends with exit code 3, and the version of it that holds.
  quick-start:
    strategy:
      fail-fast: false
      matrix:
        include:
          - { os: macos-latest, launcher: ./faultline }
          - { os: windows-latest, launcher: ./faultline.cmd }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          check-latest: true
          cache: maven
      - shell: bash
        env:
          LAUNCHER: ${{ matrix.launcher }}
        run: |
          code=0
          "$LAUNCHER" run failures/load-transfer || code=$?
          test "$code" = 3
          "$LAUNCHER" run failures/load-transfer-fixed
