name: Whichrule
description: Check Kubernetes audit policies, NetworkPolicies, RBAC roles and CSIDrivers.
branding:
  icon: check-square
  color: blue
inputs:
  args:
    description: The paths and options for "whichrule check", separated by spaces or line breaks.
    default: .
  check:
    description: Set it to false to skip "whichrule check".
    default: "true"
  fail-on:
    description: The lowest severity for which "whichrule check" fails. Use error, warning or never. To make "whichrule diff" fail, add --fail-on to the "diff" input instead.
    default: error
  sarif:
    description: The path of a SARIF file to which the problems are also written, for code scanning.
    default: ""
  diff:
    description: The paths and options for "whichrule diff", such as "--fail-on danger .". Without --baseline, it compares a pull request with its base. The result goes to the job summary. Adding the label whichrule-accepted to the pull request makes a failing diff pass, but only for the current commit.
    default: ""
  download:
    description: The paths and options for "whichrule download", such as ".". It runs first, and contacts the servers that the files name.
    default: ""
  package:
    description: The npm package to run.
    default: whichrule@0.1.0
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
    # It writes the option --baseline to a file, which is empty if there is no pull request or diff has its own.
    - if: ${{ inputs.diff != '' }}
      shell: bash
      env:
        ARGS: ${{ inputs.diff }}
        BASE: ${{ github.event.pull_request.base.sha || github.event.merge_group.base_sha }}
        TIP: ${{ github.event.pull_request.head.sha || github.event.merge_group.head_sha }}
      run: |
        option="$RUNNER_TEMP/whichrule/baseline"
        rm -f -- "$option"
        if [[ -z $BASE || $ARGS = *--baseline* ]]; then touch "$option"; exit 0; fi
        fail() { echo "::error::Whichrule cannot find the base of the pull request: $1"; exit 2; }
        fetch() {
          git fetch --quiet --no-tags --no-recurse-submodules origin "$@" ||
            fail 'Git cannot fetch it. Set fetch-depth: 0 for actions/checkout.'
        }
        has() { git cat-file -e "$1^{commit}" 2> /dev/null; }
        [[ $BASE =~ ^[0-9a-f]{40,64}$ && $TIP =~ ^[0-9a-f]{40,64}$ ]] || fail 'the event does not name its commits.'
        if [[ $(git rev-parse --git-dir 2>&1) = *safe.directory* ]]; then
          fail 'the checkout belongs to another user. Run this in an earlier step: git config --global --add safe.directory "$GITHUB_WORKSPACE"'
        fi
        is_shallow=$(git rev-parse --is-shallow-repository) || fail 'the repository is not checked out.'
        # In a shallow clone, only the text of a commit still has its parents.
        parents=($(git cat-file commit HEAD | sed -n '1,/^$/s/^parent //p'))
        # Only GitHub's own merge counts. With a later push, the author can imitate it and choose the first parent.
        if [[ $(git rev-parse HEAD) = "$GITHUB_SHA" && ${parents[1]} = "$TIP" ]]; then
          # HEAD merges the pull request into its first parent, which can be newer than the base in the event.
          has "${parents[0]}" || fetch --depth=1 "${parents[0]}"
          echo "--baseline=git:${parents[0]}" > "$option"
          exit 0
        fi
        if [[ $is_shallow = true ]]; then fetch --unshallow "$BASE" "$(git rev-parse HEAD)"; else has "$BASE" || fetch "$BASE"; fi
        # For pull_request_target, the checkout is the base branch by default, and would always be "No change".
        git merge-base --is-ancestor "$TIP" HEAD 2> /dev/null || fail 'the checkout does not contain the pull request.'
        echo "--baseline=git:$BASE..." > "$option"
    - if: ${{ inputs.download != '' }}
      shell: bash
      env:
        ARGS: ${{ inputs.download }}
      run: |
        set -o noglob
        baseline=$(cat "$RUNNER_TEMP/whichrule/baseline" 2> /dev/null || true)
        "$RUNNER_TEMP/whichrule/node_modules/.bin/whichrule" download $baseline $ARGS
    - if: ${{ inputs.check != 'false' }}
      shell: bash
      env:
        ARGS: ${{ inputs.args }}
        FAIL_ON: ${{ inputs.fail-on }}
      run: |
        set -o noglob
        [[ $ARGS = *--fail-on* ]] || ARGS="--fail-on $FAIL_ON $ARGS"
        "$RUNNER_TEMP/whichrule/node_modules/.bin/whichrule" check $ARGS --format github
    # It also runs after problems were found. Without --fail-on, a change is not a failure.
    - if: ${{ !cancelled() && inputs.diff != '' }}
      shell: bash
      env:
        ARGS: ${{ inputs.diff }}
        EVENT_ACTION: ${{ github.event.action }}
        LABEL: ${{ github.event.label.name }}
        SENDER_TYPE: ${{ github.event.sender.type }}
        TIP: ${{ github.event.pull_request.head.sha }}
      run: |
        set -o noglob
        # Only the event that adds the label counts, because the label itself stays after a push.
        # A bot does not count, because the files of a pull request can make it add labels.
        is_accepted() {
          [[ $EVENT_ACTION = labeled && $LABEL = whichrule-accepted && $SENDER_TYPE = User && -n $TIP ]] || return 1
          # The checkout must be the labeled commit, or GitHub's merge of it. A branch can have moved since the event.
          head=$(git rev-parse HEAD) || return 1
          parents=($(git cat-file commit HEAD | sed -n '1,/^$/s/^parent //p'))
          [[ $head = "$TIP" || ($head = "$GITHUB_SHA" && ${parents[1]} = "$TIP") ]]
        }
        baseline=$(cat "$RUNNER_TEMP/whichrule/baseline")
        if [[ -z $baseline && $ARGS != *--baseline* ]]; then
          echo '::notice::Whichrule skips the diff, because this is not a pull request and there is no --baseline.'
          exit 0
        fi
        report="$RUNNER_TEMP/whichrule/diff.md"
        status=0
        "$RUNNER_TEMP/whichrule/node_modules/.bin/whichrule" diff $baseline $ARGS --format markdown > "$report" || status=$?
        cat "$report" >> "$GITHUB_STEP_SUMMARY"
        if [[ $(tail -n 1 "$report") = '<!-- whichrule:uncertain -->' ]]; then
          echo '::warning::Some changes may be dangerous, but do not fail the check. Review "Not certain" in the job summary.'
        fi
        # Node also ends with status 1 if it cannot start the program, but then there is no report.
        if [[ $status != 1 || ! -s $report ]]; then exit $status; fi
        if [[ $ARGS != *--fail-on* ]]; then exit 0; fi
        cat "$report"
        if is_accepted; then
          printf '\nAccepted for commit %s with the label `whichrule-accepted`.\n' "$TIP" | tee -a "$GITHUB_STEP_SUMMARY"
          exit 0
        fi
        if [[ -n $TIP ]]; then
          printf '\nTo accept commit %s, a maintainer adds the label `whichrule-accepted`, or removes it and adds it again. %s\n' \
            "$TIP" 'The workflow must run for the type `labeled`.' | tee -a "$GITHUB_STEP_SUMMARY"
        fi
        exit 1
    # It runs last, because the file that it replaces can be one that the other steps have to read.
    - if: ${{ !cancelled() && inputs.sarif != '' }}
      shell: bash
      env:
        ARGS: ${{ inputs.args }}
        FAIL_ON: ${{ inputs.fail-on }}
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
        [[ $ARGS = *--fail-on* ]] || ARGS="--fail-on $FAIL_ON $ARGS"
        "$RUNNER_TEMP/whichrule/node_modules/.bin/whichrule" check $ARGS --format sarif > "$report" || status=$?
        # The file itself can be a link, so it is removed instead of overwritten.
        rm -f -- "$SARIF"
        mkdir -p -- "$(dirname -- "$SARIF")"
        mv -- "$report" "$SARIF"
        # Status 1 with a report means problems, for which an earlier step has already failed.
        if [[ $status = 1 && -s $SARIF ]]; then exit 0; fi
        exit $status
