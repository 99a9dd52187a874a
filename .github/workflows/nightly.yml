name: Nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  parts:
    runs-on: ubuntu-latest
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@v5
      - id: list
        run: echo "names=$(jq --raw-input --null-input --compact-output '[inputs]' .ci/parts)" >>"$GITHUB_OUTPUT"

  validation:
    needs: parts
    runs-on: ubuntu-latest
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.parts.outputs.names) }}
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          check-latest: true
          cache: maven
      - run: .ci/validate "$PART" --keep-going
        env:
          PART: ${{ matrix.part }}
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: test-reports-${{ matrix.part }}
          path: |
            **/target/surefire-reports
            scenarios/target/soak

  profiles:
    name: profile (${{ matrix.profile }})
    runs-on: ubuntu-latest
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        include:
          - profile: spark
            arguments: -pl scenarios/spark -am verify
          - profile: xgboost
            arguments: -pl scenarios/xgboost -am verify
          - profile: benchmarks
            arguments: -pl simulation-kernel/benchmarks,scenarios/benchmarks -am verify -Dbenchmarks=--quick
          - profile: javadoc
            arguments: package -DskipTests
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          check-latest: true
          cache: maven
      - run: ./mvnw -B -P${{ matrix.profile }} ${{ matrix.arguments }}
