# The default tests and Java's linters. The long tests need root: see .ci/run.
name: test

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true

jobs:
  maven:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        goals: [verify, verify -Pgates -DskipTests]
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # some checks read earlier releases
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: ./mvnw -B ${{ matrix.goals }}
