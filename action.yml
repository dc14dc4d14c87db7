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
      run: |
        set -o noglob
        "$RUNNER_TEMP/whichrule/node_modules/.bin/whichrule" check $ARGS --format github
    # It also runs after problems were found. Without --fail-on, a change is not a failure.
    - if: ${{ !cancelled() && inputs.diff != '' }}
      shell: bash
      env:
        ARGS: ${{ inputs.diff }}
      run: |
        set -o noglob
        report="$RUNNER_TEMP/whichrule/diff.md"
        status=0
        "$RUNNER_TEMP/whichrule/node_modules/.bin/whichrule" diff $ARGS --format markdown > "$report" || status=$?
        cat "$report" >> "$GITHUB_STEP_SUMMARY"
        # Node also ends with status 1 if it cannot start the program, but then there is no report.
        if [[ $status = 1 && -s $report && $ARGS != *--fail-on* ]]; then exit 0; fi
        exit $status
    # It runs last, because the file that it replaces can be one that the other steps have to read.
    - if: ${{ !cancelled() && inputs.sarif != '' }}
      shell: bash
      env:
        ARGS: ${{ inputs.args }}
        SARIF: ${{ inputs.sarif }}
      run: |
        set -o noglob
        # A pull request can make any folder of the path a link. The runner's own folders are trusted.
        folder=$(dirname -- "$SARIF")
        until [[ $folder = "$GITHUB_WORKSPACE" || $folder = "$RUNNER_TEMP" || $folder = "$(dirname -- "$folder")" ]]; do
          if [[ -L $folder ]]; then
            echo "::error::Whichrule does not write $SARIF, because $folder is a link."
            exit 2
          fi
          folder=$(dirname -- "$folder")
        done
        report="$RUNNER_TEMP/whichrule/check.sarif"
        status=0
        "$RUNNER_TEMP/whichrule/node_modules/.bin/whichrule" check $ARGS --format sarif > "$report" || status=$?
        # The file itself can be a link, so it is removed instead of overwritten.
        rm -f -- "$SARIF"
        mkdir -p -- "$(dirname -- "$SARIF")"
        mv -- "$report" "$SARIF"
        # Status 1 with a report means problems, for which an earlier step has already failed.
        if [[ $status = 1 && -s $SARIF ]]; then exit 0; fi
        exit $status
