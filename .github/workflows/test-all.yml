name: Test everything
on:
  schedule:
    - cron: "17 3 * * *"
  workflow_dispatch:
  workflow_call:
    inputs:
      seed:
        description: The seed of the random inputs. By default, each run takes a new one.
        type: string
        default: ""
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-latest
    # As root on Debian, the tests install their browser and editors.
    container: node:24-bookworm
    env:
      WHICHRULE_TEST_EDITOR: required
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with:
          persist-credentials: false
      - run: npm test
      - if: ${{ !cancelled() }}
        run: npm run test:slow
        env:
          WHICHRULE_TEST_SEED: ${{ inputs.seed }}
      - if: ${{ !cancelled() }}
        run: npm run test:editor
      - if: ${{ !cancelled() }}
        run: npm run test:editor -- --mode oldest
  systems:
    uses: ./.github/workflows/test-systems.yml
  cluster:
    strategy:
      fail-fast: false
      matrix:
        kubernetes: ["1.24", "1.30", "1.34"]
    uses: ./.github/workflows/test-cluster.yml
    with:
      kubernetes: ${{ matrix.kubernetes }}
