name: Whichrule
description: Check Kubernetes audit policies, NetworkPolicies, RBAC roles and CSIDrivers.
branding:
  icon: check-square
  color: blue
inputs:
  args:
    description: The paths and options for "whichrule check", separated by spaces or line breaks.
    default: .
  sarif:
    description: A file to which the problems are also written, for code scanning.
    default: ""
  diff:
    description: The paths and options for "whichrule diff", such as "--baseline git:HEAD^ .". The result goes to the job summary.
    default: ""
  package:
    description: The npm package to run.
    default: whichrule@1.0.0
runs:
  using: composite
  steps:
    # It is installed outside of the repository, whose .npmrc could name another registry.
    - shell: bash
      env:
        PACKAGE: ${{ inputs.package }}
      run: |
        cd "$RUNNER_TEMP"
        npm install --prefix whichrule --ignore-scripts --no-audit --no-fund "$PACKAGE"
    - shell: bash
      env:
        ARGS: ${{ inputs.args }}
        SARIF: ${{ inputs.sarif }}
      run: |
        set -o noglob
        check() { "$RUNNER_TEMP/whichrule/node_modules/.bin/whichrule" check $ARGS "$@"; }
        if [ -n "$SARIF" ]; then check --format sarif > "$SARIF" || true; fi
        check --format github
    # It also runs after problems were found. Without --fail-on, a change is not a failure.
    - if: ${{ !cancelled() && inputs.diff != '' }}
      shell: bash
      env:
        ARGS: ${{ inputs.diff }}
      run: |
        set -o noglob
        status=0
        "$RUNNER_TEMP/whichrule/node_modules/.bin/whichrule" diff $ARGS --format markdown >> "$GITHUB_STEP_SUMMARY" || status=$?
        case "$status $ARGS" in 1\ *--fail-on*) exit 1 ;; 1\ *) ;; *) exit $status ;; esac
