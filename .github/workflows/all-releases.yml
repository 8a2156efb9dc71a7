name: All Kafka releases

on:
  schedule:
    - cron: '17 3 * * 1'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  releases:
    name: List the releases
    runs-on: ubuntu-24.04
    outputs:
      releases: ${{ steps.list.outputs.releases }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - id: list
        run: echo "releases=$(ls tools/testing | sed -n 's/^kafka-//p' | jq -Rnc '[inputs]')" >>"$GITHUB_OUTPUT"

  test:
    name: Kafka ${{ matrix.release }}
    needs: releases
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        release: ${{ fromJSON(needs.releases.outputs.releases) }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - env:
          RELEASE: ${{ matrix.release }}
        run: .ci/all-releases "-Dkafka-k3s.releases=$RELEASE"

  maven-versions:
    name: Integration tests on other Maven versions
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          # The last version is the default.
          java-version: |
            25
            17
          cache: maven
      - run: tools/matrix/run

  quarkus:
    name: Quarkus and Spring
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - run: mvn -B -ntp verify -pl kafka-k3s-maven-plugin -am -DskipTests -Dinvoker.skip=false -Dinvoker.test=quarkus,spring-dead-letters,streams

  wine:
    name: Goals on a Windows JDK under Wine
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - uses: mamba-org/setup-micromamba@v3
      - run: sudo apt-get update && sudo apt-get install -y --no-install-recommends wine wine64
      - run: tools/platforms/wine "$RUNNER_TEMP/wine"

  sequences:
    name: Random sequences
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - run: tools/testing/backup-programs >>"$GITHUB_PATH"
      - run: >-
          mvn -B -ntp -Pslow test -pl modules/system-tests -am -Dtest=RandomSequencesTest -Dkafka-k3s.sequences=200
          "-Dkafka-k3s.sequences.seed=$((GITHUB_RUN_NUMBER * 200))" -Dkafka-k3s.sequences.shrink=true
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: sequences
          path: modules/system-tests/target/sequences
