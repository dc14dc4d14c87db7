name: Test
on:
  pull_request:
  push:
    branches: [main]
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-latest
    # As root on Debian, the tests install their browser.
    container: node:20-bookworm
    steps:
      - uses: actions/checkout@v5
      - run: npm test
  cluster:
    uses: ./.github/workflows/test-cluster.yml
