/** `diff --fail-on danger` in the clones that CI systems make. Each script starts in a repository with the branch main. */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'vitest'
import { parse } from 'yaml'
import { root } from '../../scripts/paths.ts'
import { folderWith } from '../support/cli/in-process.ts'
import { runInShell } from '../support/cli/shell.ts'

const RBAC = `apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: reader }
rules: [{ apiGroups: [""], resources: [pods], verbs: [get] }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: reader }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: reader }
subjects: [{ kind: User, name: ann }]
`

/**
 * `branch` commits a grant of a resource on the branch "change". `follow` runs the command that the check advises.
 * `submodule` moves the manifest into a submodule, whose two commits after the one of main grant a resource.
 */
const PRELUDE = `set -e
export CI=true
commit() { git add -A; git commit -q --allow-empty -m change; }
grant() { sed -i.old "s/\\[pods\\]/[pods, $1]/" rbac.yaml; rm rbac.yaml.old; }
branch() { git checkout -qb change; grant $1; commit; commit; }
clone() { git clone -q "$@" "file://$PWD" ../clone; cd ../clone; }
gate() { whichrule diff origin/main... --fail-on danger; }
follow() { eval "$("$@" 2>&1 | sed -n 's/.*[rR]un "\\(git [^"]*\\)".*/\\1/p') -q"; }
submodule() {
  git clone -q . ../lib; git rm -q rbac.yaml
  git -c protocol.file.allow=always submodule add -q "file://$PWD/../lib" lib; commit
  (cd ../lib; grant $1; commit; commit)
  git checkout -qb change; git -C lib -c protocol.file.allow=always pull -q; commit
}
shallowSubmodule() { clone; git -c protocol.file.allow=always submodule update -q --init --depth 1; }
cd origin; git init -q -b main; commit
`

const run = (script: string) => runInShell(folderWith({ 'origin/rbac.yaml': RBAC }), PRELUDE + script)

/** The commands of the job for GitLab on the page about CI. The tests use the built program instead of installing it. */
function readGitLabJob(): string {
  const [, yaml = ''] = /```yaml\n(whichrule:\n[^`]*)```/.exec(readFileSync(join(root, 'docs/ci.md'), 'utf8')) ?? []
  const job = parse(yaml).whichrule
  return [...job.before_script, ...job.script].filter(command => !command.startsWith('npm install')).join('; ')
}

/** Each script changes a role to grant $1, and runs the check. */
const CLONES = {
  'a full clone': 'branch $1; clone; gate',
  'a shallow clone, after the advice': 'branch $1; clone --depth 1; follow gate; gate',
  'a single-branch clone, after the advice': 'branch $1; clone --single-branch; follow gate; gate',
  "GitLab's job": `branch $1; clone --single-branch; ${readGitLabJob()}`,
  'a tag named origin/main, after the advice': 'branch $1; clone; git tag origin/main; eval "$(gate 2>&1 | sed -n 2p)"',
  'a tag named origin/main at the same commit': 'branch $1; clone; git tag -a -m tag origin/main origin/main; gate',
  'the merge commit of a pull request':
    'branch $1; git checkout -q main; commit; clone; git checkout -q --detach; git merge -q --no-ff origin/change -m merge; gate',
  'a main that has gained a danger of its own':
    'branch $1; git checkout -q main; sed "s/reader/other/; s/pods/secrets/; s/ann/bob/" rbac.yaml > other.yaml; commit; git checkout -q change; clone; gate',
  'a submodule': 'submodule $1; clone; git -c protocol.file.allow=always submodule update -q --init; gate',
}

for (const [name, script] of Object.entries(CLONES)) {
  test(`${name}: a danger fails`, async () => {
    const { stdout, stderr, status } = await run(`set -- secrets; ${script}`)
    assert.match(stdout, /\+ get on secrets/, stderr)
    assert.equal(status, 1)
  })

  test(`${name}: a harmless change passes`, async () => {
    const { stdout, stderr, status } = await run(`set -- services; ${script}`)
    assert.match(stdout, /\+ get on services/, stderr)
    assert.doesNotMatch(stdout, /secrets/)
    assert.equal(status, 0)
  })
}

const STATES: [name: string, script: string, status: number, output: RegExp][] = [
  [
    'no revision in CI',
    'branch secrets; clone; whichrule diff --fail-on danger',
    2,
    /cannot fail.*\n.*diff origin\/main\.\.\. --fail-on danger/,
  ],
  [
    'a tag named origin/main',
    'branch secrets; clone; git tag origin/main; gate',
    2,
    /ambiguous: origin\/main is a remote branch and a tag.*\n +whichrule diff refs\/remotes\/origin\/main\.\.\. --fail-on danger\n +whichrule diff refs\/tags\/origin\/main\.\.\. --fail-on danger\n/,
  ],
  [
    "GitLab's job next to a local branch named origin/main",
    `branch secrets; clone --single-branch; git branch origin/main; ${readGitLabJob()}`,
    2,
    /ambiguous: origin\/main is a remote branch and a local branch/,
  ],
  [
    'a tag named origin/main in a clone without that branch',
    'branch secrets; git tag origin/main; clone --single-branch; gate',
    2,
    /ambiguous.*"git fetch origin refs\/heads\/main:refs\/remotes\/origin\/main".*\n +whichrule diff refs\/tags\/origin\/main\.\.\./,
  ],
  [
    'a tag named like the full name of a branch that the clone lacks',
    'branch secrets; git tag refs/remotes/origin/main; clone --single-branch; whichrule diff refs/remotes/origin/main...',
    2,
    /ambiguous.*is a tag/,
  ],
  [
    'a branch and a tag of one name, in a range',
    'branch secrets; git tag main; whichrule diff main~0..HEAD .',
    2,
    /diff refs\/heads\/main~0 \.\n.*diff refs\/tags\/main~0 \.\n/,
  ],
  [
    'a branch and a tag of one name, as the baseline of check',
    'branch secrets; git tag main; whichrule check --baseline git:main',
    2,
    /whichrule check --baseline git:refs\/heads\/main\n/,
  ],
  [
    'a branch and a tag of one name, as the baseline of download',
    'branch secrets; git tag main; whichrule download --dry-run --baseline=git:main...',
    2,
    /whichrule download --dry-run --baseline=git:refs\/heads\/main\.\.\.\n/,
  ],
  [
    'a tag named like a commit',
    'branch secrets; id=$(git rev-parse --short main); git tag $id; whichrule diff $id',
    2,
    /is a tag and the start of a commit ID.*\n.*\n +whichrule diff [\da-f]{40}\n/,
  ],
  [
    'a branch below the name of a tag',
    'git tag v1; branch secrets; git branch v1/fix; whichrule diff v1',
    1,
    /get on secrets/,
  ],
  ['no revision, and only a new log', 'echo x > job.log; whichrule diff --fail-on danger', 2, /cannot fail/],
  ['no revision outside of CI', 'unset CI; whichrule diff --fail-on danger', 0, /No compared file differs from HEAD/],
  ['no revision and no --fail-on', 'whichrule diff', 0, /No compared file differs from HEAD/],
  [
    'no revision, but a change of the job itself',
    'grant secrets; whichrule diff --fail-on danger',
    1,
    /get on secrets/,
  ],
  [
    'a deleted file in a folder named origin',
    'mkdir origin; git mv rbac.yaml origin; commit; rm origin/rbac.yaml; whichrule diff origin/rbac.yaml',
    1,
    /- get on pods/,
  ],
  [
    'a deleted folder below origin',
    'mkdir -p origin/app; git mv rbac.yaml origin/app; commit; rm -r origin; whichrule diff HEAD origin/app',
    1,
    /- get on pods/,
  ],
  [
    'a submodule that has become another repository',
    `submodule secrets; (cd ../lib; git checkout -q --orphan other; commit; git branch -qD main)
    git update-index --cacheinfo "160000,$(git -C ../lib rev-parse HEAD),lib"; git commit -qm change
    clone; git -c protocol.file.allow=always submodule update -q --init; gate`,
    2,
    /does not have all files of this revision/,
  ],
  [
    'an ignored archive without a version, next to a listed dependency',
    `mkdir -p app/charts ../extra/templates; echo '*.tgz' > .gitignore
    sed 's/pods/{{ .Values.resource }}/' rbac.yaml > ../extra/templates/rbac.yaml; rm rbac.yaml
    echo '{apiVersion: v2, name: extra, version: 1.0.0}' > ../extra/Chart.yaml; tar czf app/charts/extra.tgz -C .. extra
    echo '{apiVersion: v2, name: app, version: 1.0.0, dependencies: [{name: db, version: 1.0.0, repository: "https://example.com"}]}' > app/Chart.yaml
    echo 'extra: {resource: pods}' > app/values.yaml; commit
    echo 'extra: {resource: secrets}' > app/values.yaml; whichrule diff HEAD --fail-on danger`,
    1,
    /\+ get on secrets/,
  ],
  [
    'a new base that a sparse checkout lacks',
    `mkdir base prod; git mv rbac.yaml base; echo 'resources: [rbac.yaml]' > base/kustomization.yaml
    echo 'resources: []' > prod/kustomization.yaml; commit; echo 'resources: [../base]' > prod/kustomization.yaml; commit
    git sparse-checkout set prod; whichrule diff HEAD~ prod --fail-on danger`,
    0,
    /Not certain.*\n\? prod\/kustomization\.yaml:1 .*base.*1 change not compared/s,
  ],
  [
    "GitLab's job, after a configured chart was moved",
    `mkdir -p app/templates; git mv rbac.yaml app/templates; echo '{apiVersion: v2, name: app, version: 1.0.0}' > app/Chart.yaml
    echo 'targets: {app: {helm: app}}' > .whichrule.yaml; commit; git checkout -qb change; git mv app moved; commit
    clone --single-branch; ${readGitLabJob()}`,
    2,
    /\.whichrule\.yaml:1:\d+: error: /,
  ],
  ['HEAD as the revision', 'whichrule diff HEAD --fail-on danger', 0, /^No change/],
  [
    'a submodule without its earlier commit',
    'submodule secrets; shallowSubmodule; gate',
    0,
    /\? lib {2}.*\n.*it is a submodule whose earlier commit is not fetched/,
  ],
  [
    'a submodule that is checked out at its earlier commit',
    'submodule secrets; git -C lib checkout -q HEAD~2; whichrule diff main... --fail-on possible-danger',
    1,
    /\? lib {2}.*\n.*it is a submodule that is checked out at another commit/,
  ],
  [
    'check, in a submodule without its earlier commit',
    'submodule secrets; shallowSubmodule; whichrule check --baseline git:origin/main',
    2,
    /the earlier commit of the submodule lib is not fetched/,
  ],
  [
    'check, after the advice for that submodule',
    'submodule secrets; shallowSubmodule; check() { whichrule check --baseline git:origin/main; }; follow check; check',
    0,
    /No problems/,
  ],
]

test.each(STATES)('%s', async (_, script, expectedStatus, output) => {
  const { stdout, stderr, status } = await run(script)
  assert.match(stdout + stderr, output)
  assert.equal(status, expectedStatus)
})
