# Tests a tag and builds its packages. A person publishes them.
name: packages

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      - run: ./mvnw -B verify -Prelease
      - name: Collect the packages, which must have the version of the tag
        run: |
          mkdir packages
          cp distribution/target/suanpan-"${GITHUB_REF_NAME#v}"-{linux-*.tar.gz*,image.tar,sbom.json} packages
          pipx run build --outdir packages clients/python
          npm pack --pack-destination packages ./clients/node
      - uses: actions/upload-artifact@v4
        with:
          name: suanpan-${{ github.ref_name }}
          path: packages
          if-no-files-found: error
