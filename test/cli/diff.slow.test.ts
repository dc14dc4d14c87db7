/** The baseline of diff is the whole earlier tree. Each script starts in a repository in which ann can get pods. */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'vitest'
import { folderWith } from '../support/cli/in-process.ts'
import { runInShell } from '../support/cli/shell.ts'

const rbac = (verb: string) => `apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: reader }
rules: [{ apiGroups: [""], resources: [pods], verbs: [${verb}] }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: reader }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: reader }
subjects: [{ kind: User, name: ann }]
`

const PRELUDE = `set -e
commit() { git add -A; git commit -qm change; }
put() { mkdir -p "$(dirname "$1")"; printf '%b\\n' "$2" > "$1"; }
widen() { sed -i.old 's/\\[get\\]/[get, list]/' "$1"; rm "$1.old"; }
overlay() { put base/kustomization.yaml 'resources: [a.yaml]'; mv app/a.yaml base; put prod/kustomization.yaml 'resources: [../base]'; }
chart() {
  put $1/Chart.yaml "apiVersion: v2\\nname: $1\\nversion: 1.0.0"; put $1/values.yaml 'verbs: [get]'
  put $1/templates/a.yaml "$(sed 's/\\[get\\]/{{ toJson .Values.verbs }}/' app/a.yaml)"; rm -r app
}
packaged() { chart sub; put top/Chart.yaml 'apiVersion: v2\\nname: top\\nversion: 1.0.0'; mkdir top/charts; pack; }
pack() { tar czf top/charts/sub-1.0.0.tgz sub; }
flux() {
  put cluster/$1.yaml "apiVersion: kustomize.toolkit.fluxcd.io/v1\\nkind: Kustomization\\nmetadata: { name: $1, namespace: flux-system }
spec: { path: ./$2, sourceRef: { kind: GitRepository, name: flux-system } }"
}
lose() { rm -f .git/objects/$(git rev-parse HEAD:$1 | sed 's|..|&/|'); }
git init -q; commit
`

const run = (script: string) => runInShell(folderWith({ 'app/a.yaml': rbac('get') }), PRELUDE + script)

const [SAME, LIST, GAINED, LOST] = [
  /^No change in /m,
  /^ {2}\+ list on pods$/m,
  /^ {2}\+ get on pods$/m,
  /^ {2}- get on pods$/m,
]

const changes: [name: string, script: string, output: RegExp][] = [
  ['nothing', 'whichrule diff', SAME],
  ['a renamed file', 'mv app/a.yaml b.yaml; whichrule diff', SAME],
  ['the only file is deleted', 'rm -r app; whichrule diff', LOST],
  ['a PATH is deleted', 'rm -r app; whichrule diff app/a.yaml', LOST],
  ['a glob', "widen app/a.yaml; whichrule diff '*/*.yaml'", LIST],
  ['an untracked PATH', 'cp -r app new; whichrule diff new', GAINED],
  ['an absolute PATH', 'widen app/a.yaml; whichrule diff "$PWD/app"', LIST],
  ['in a subfolder', 'widen app/a.yaml; cd app; whichrule diff', /at a\.yaml:4$/m],
  ['in a new subfolder', 'cp -r app new; cd new; whichrule diff', GAINED],
  ['an earlier revision', 'widen app/a.yaml; commit; whichrule diff --baseline git:HEAD~1', LIST],
  [
    'the merge base',
    'git branch topic; widen app/a.yaml; commit; git branch newer; git checkout -q topic; whichrule diff --baseline git:newer...',
    SAME,
  ],
  ['a base', 'overlay; commit; widen base/a.yaml; whichrule diff --kustomize prod', LIST],
  [
    'a base above the current folder',
    'overlay; commit; widen base/a.yaml; cd prod; whichrule diff --kustomize .',
    LIST,
  ],
  [
    'a base is dropped',
    "overlay; commit; put prod/kustomization.yaml 'resources: []'; whichrule diff --kustomize prod",
    LOST,
  ],
  ['a new overlay', 'overlay; whichrule diff --kustomize prod', GAINED],
  ['a deleted overlay', 'overlay; commit; rm -r prod; whichrule diff --kustomize prod', LOST],
  ['a deleted --target', 'overlay; cp -r prod dev; commit; rm -r prod; whichrule diff --target prod', LOST],
  [
    'a configured target',
    "chart c; put v.yaml 'verbs: [get]'; put .whichrule.yaml 'targets: { x: { helm: c, values: [v.yaml] } }'; commit; widen v.yaml; whichrule diff --target x",
    LIST,
  ],
  [
    'Flux no longer reaches a folder',
    'flux self cluster; flux app app; commit; rm cluster/app.yaml; whichrule diff --kustomize cluster',
    LOST,
  ],
  ['values outside of PATH', 'chart c; commit; widen c/values.yaml; whichrule diff c/templates', LIST],
  [
    'a new values file',
    "chart c; commit; put v.yaml 'verbs: [get, list]'; whichrule diff --helm c --values v.yaml",
    LIST,
  ],
  ['a new chart', 'chart c; whichrule diff --helm c', GAINED],
  ['a deleted chart', 'chart c; commit; rm -r c; whichrule diff --helm c', LOST],
  ['a packaged chart', 'packaged; commit; widen sub/values.yaml; pack; whichrule diff top', LIST],
  ['a packaged chart that Git ignores', "packaged; put .gitignore '*.tgz\\ncharts/'; commit; whichrule diff top", SAME],
  [
    'files that Git ignores',
    'put .gitignore out; sed s/ann/bob/ app/a.yaml > b; mkdir out; mv b out/b.yaml; whichrule diff',
    /^Git ignores .*out\/b\.yaml.*\nNo compared file differs from HEAD.*\n\nNo change in /m,
  ],
  ['a link', 'ln -s app link; commit; widen app/a.yaml; whichrule diff link', LIST],
  ['links in a circle', 'ln -s x y; ln -s y x; ln -s . self; ln -s z/z z; commit; whichrule diff', SAME],
  [
    'a submodule',
    'git rm -qr --cached app; (cd app; git init -q; commit); commit 2>/dev/null; widen app/a.yaml; whichrule diff',
    LIST,
  ],
  [
    'a submodule that is not checked out',
    'link() { git update-index --add --cacheinfo 160000,$(git rev-parse HEAD),lib; }; mkdir lib; link; git commit -qm lib; link; whichrule diff',
    /\? lib {2}changes .*\n.*it is a submodule that is not checked out/,
  ],
  [
    'a commit with a folder named ".."',
    `tree=$(printf '040000 tree %s\\t%s\\n' $(git rev-parse HEAD:app) .. $(git rev-parse HEAD:app) app | git mktree)
    whichrule diff --baseline git:$(git commit-tree -m x $tree)`,
    SAME,
  ],
  ['an unchanged large file', 'head -c 60000000 /dev/zero > big.json; commit; whichrule diff', SAME],
  [
    'a new large file',
    'head -c 60000000 /dev/zero > big.json; whichrule diff',
    /\? big\.json:1 {2}adds .*\n.*larger than.*\n\n1 change/,
  ],
  [
    'a changed large file',
    'head -c 60000000 /dev/zero > big.json; commit; echo >> big.json; whichrule diff',
    /\? big\.json\b.*\n.*too large/,
  ],
  ['a missing blob of an unchanged file', 'lose app/a.yaml; whichrule diff', SAME],
  ['a missing blob that cannot matter', 'put main.go x; commit; lose main.go; whichrule diff', SAME],
  [
    'a folder',
    'cp -r app old; widen app/a.yaml; whichrule diff --baseline old app',
    /list on pods\n.* at app\/a\.yaml:4$/m,
  ],
  ['a folder for a file', 'cp -r app old; widen app/a.yaml; whichrule diff --baseline old app/a.yaml', LIST],
  ['a folder for the current one', 'cp -r app old; widen app/a.yaml; cd app; whichrule diff --baseline ../old', LIST],
  [
    'a folder with its base',
    'overlay; mkdir old; cp -r base prod old; widen base/a.yaml; whichrule diff --baseline old/prod --kustomize prod',
    LIST,
  ],
  [
    'a file with another name',
    'cp app/a.yaml old.txt; widen app/a.yaml; whichrule diff --baseline old.txt app/a.yaml',
    LIST,
  ],
  ['standard input', 'cp app/a.yaml b; widen b; whichrule diff --baseline app/a.yaml - < b', LIST],
]

test.each(changes)('%s', async (_, script, output) => {
  const { stdout, stderr, status } = await run(script)
  assert.match(stdout, output, stdout + stderr)
  if (output === LIST) assert.doesNotMatch(stdout, /get/)
  assert.equal(status, SAME.test(stdout) ? 0 : 1, stderr)
})

const errors: [name: string, script: string, message: RegExp][] = [
  ['no repository', 'rm -rf .git; whichrule diff', /not in a work tree/],
  ['no commit', 'rm -rf .git; git init -q; whichrule diff', /no commit yet/],
  ['an unknown revision', 'whichrule diff --baseline git:nope', /does not know this revision/],
  [
    'a shallow clone',
    'put b x; commit; git clone -q --depth 1 "file://$PWD" c; cd c; whichrule diff --baseline git:HEAD~1',
    /shallow/,
  ],
  [
    'a shallow clone without the merge base',
    'git branch old; put b x; commit; git clone -q --depth 1 --no-single-branch "file://$PWD" c; cd c; whichrule diff --baseline git:origin/old...',
    /in common with HEAD. The clone is shallow/,
  ],
  ['a missing blob', 'lose app/a.yaml; widen app/a.yaml; whichrule diff', /does not have all files/],
  [
    'a missing blob of a chart',
    'packaged; commit; lose top/charts/sub-1.0.0.tgz; rm top/charts/sub-1.0.0.tgz; whichrule diff top',
    /does not have all files/,
  ],
  ['a missing folder', 'whichrule diff --baseline old app', /old: no such file or folder/],
  ['a PATH in neither version', 'whichrule diff nope', /nope: no such file or folder/],
  ['a chart in neither version', 'whichrule diff --helm nope', /has no Chart\.yaml/],
  [
    'an unreadable old file',
    'mkdir old; mkfifo old/a.yaml; whichrule diff --baseline old app/a.yaml',
    /--baseline old: app\/a\.yaml cannot be read/,
  ],
  ['an unreadable new file', 'rm app/a.yaml; mkfifo app/a.yaml; whichrule diff app/a.yaml', /cannot be read/],
  ['a baseline inside of PATH', 'cp -r app old; whichrule diff --baseline old', /among the files/],
  ['a file for several', 'cp app/a.yaml b.yaml; whichrule diff --baseline b.yaml', /only be compared with one file/],
  [
    'only files that Git ignores',
    'put .gitignore b.yaml; cp app/a.yaml b.yaml; whichrule diff b.yaml',
    /nothing to compare/,
  ],
  ['standard input', 'whichrule diff -', /Use --baseline FILE/],
  ['a cluster', 'whichrule diff --context prod', /only reads files/],
]

test.each(errors)('error: %s', async (_, script, message) => {
  const { stdout, stderr, status } = await run(script)
  assert.match(stderr, message)
  assert.deepEqual({ stdout, status }, { stdout: '', status: 2 })
})

test('a name cannot control the terminal, or leave the code block of Markdown', async () => {
  const script = String.raw`sed -i.old 's/ann/"\\e[31m\\n${'```'} @all"/' app/a.yaml; rm app/*.old; FORCE_COLOR=1 whichrule diff`
  const { stdout } = await run(`${script} --format markdown`)
  assert.ok(!stdout.includes('\u001b'))
  assert.match(stdout, /^###.*\n\n````[^\n]*````\n\n````diff\n.*@all.*\n\+ get on pods\n(?:[^`].*\n|\n)*````\n$/)
})

interface Project {
  id: string
  args?: string[]
  before: Record<string, string>
  after: Record<string, string | null>
  expect: Record<string, unknown[]>
  failOn?: Record<string, number>
  showsNoEffect?: true
}

const table = new URL('../cases/changes/diff-projects.json', import.meta.url)
const projects: Project[] = JSON.parse(readFileSync(table, 'utf8')).cases

test.each(projects)(
  'the exit status for $id',
  async ({ args = [], before, after, expect, showsNoEffect, failOn = {} }) => {
    const added = Object.entries(after).flatMap(([name, text]) =>
      text === null ? [] : [[`new/${name}`, text] as const],
    )
    const files = new Map([...Object.entries(before).map(([name, text]) => [`old/${name}`, text] as const), ...added])
    const removed = Object.keys(after).filter(name => after[name] === null)
    const options = ['', ...Object.keys(failOn).map(level => `--fail-on ${level}`)]
    const script = [
      `cd old; git init -q; git add .; git commit -qm first; rm -f ${removed.join(' ')}; cp -r ../new/. .`,
      ...options.map(option => `whichrule diff ${args.join(' ')} ${option} > /dev/null; echo $?`),
    ]
    const { stdout } = await runInShell(folderWith(Object.fromEntries(files)), script.join('\n'))
    const isChanged = showsNoEffect || Object.values(expect).some(list => list.length > 0)
    assert.deepEqual(stdout.trim().split('\n').map(Number), [Number(isChanged), ...Object.values(failOn)])
  },
)
