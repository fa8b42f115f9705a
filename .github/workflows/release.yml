# Attaches the files of scripts/release to a draft release. CONTRIBUTING.md says how they are published.
name: Release
on:
  push:
    tags: ["v*"]

permissions:
  contents: write

jobs:
  release:
    runs-on: ubuntu-24.04 # the image gets this system's C library
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 25
      - uses: azure/setup-helm@v4
      - run: scripts/release --tag "$GITHUB_REF_NAME"
      - run: gh release create "$GITHUB_REF_NAME" --draft --verify-tag --title "Torc ${GITHUB_REF_NAME#v}" app/target/release/*
        env:
          GH_TOKEN: ${{ github.token }}
