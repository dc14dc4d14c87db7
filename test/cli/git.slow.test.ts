/** Tests untrusted Git repositories, and repositories that cannot provide a baseline. */
import assert from 'node:assert/strict'
import { execFileSync, spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, test } from 'vitest'
import { CLI } from '../support/cli/shell.ts'

const folder = mkdtempSync(join(tmpdir(), 'whichrule-git-'))
afterAll(() => rmSync(folder, { recursive: true }))

function program(name: string, script: string): string {
  const path = join(folder, name)
  mkdirSync(join(path, '..'), { recursive: true })
  writeFileSync(path, `#!/bin/sh\n${script}\n`, { mode: 0o755 })
  return path
}

const MARKER = join(folder, 'marker')
const realGit = execFileSync('sh', ['-c', 'command -v git'], { encoding: 'utf8' }).trim()
program('older/git', `unset GIT_NO_LAZY_FETCH; exec '${realGit}' "$@"`)
program('foreign/git', `export GIT_TEST_ASSUME_DIFFERENT_OWNER=1; exec '${realGit}' "$@"`)

const environment = {
  PATH: process.env.PATH,
  NODE: process.execPath,
  CLI,
  FOLDER: folder,
  EVIL: program('evil', `touch '${MARKER}'; exit 1`),
  GIT_CONFIG_GLOBAL: '/dev/null',
  GIT_CONFIG_NOSYSTEM: '1',
  GIT_AUTHOR_NAME: 'Test',
  GIT_AUTHOR_EMAIL: 'test@example.com',
  GIT_COMMITTER_NAME: 'Test',
  GIT_COMMITTER_EMAIL: 'test@example.com',
}

/**
 * `lose` makes a partial clone that lacks a.yaml and gets it from the URL $1. It also changes the file, because an unchanged
 * one is taken from the work tree. `check` is the command to test.
 */
const PRELUDE = `set -e
lose() {
  blob=$(git rev-parse HEAD:a.yaml)
  rm -f "$(git rev-parse --git-dir)/objects/$(echo $blob | cut -c1-2)/$(echo $blob | cut -c3-)"
  git config core.repositoryFormatVersion 1
  git config extensions.partialClone origin
  git config remote.origin.promisor true
  git config remote.origin.url "$1"
  echo >> a.yaml
}
check() { "$NODE" "$CLI" check --baseline "git:\${1:-HEAD}" a.yaml; }
printf 'apiVersion: storage.k8s.io/v1\\nkind: CSIDriver\\nmetadata: { name: a.example.com }\\nspec: { attachRequired: true }\\n' > a.yaml
git init -q . && git add a.yaml && git commit -qm first
`

function run(script: string, path: string): string {
  const cwd = mkdtempSync(join(folder, 'repository-'))
  const env = { ...environment, PATH: `${path}${process.env.PATH}` }
  const { stdout, stderr } = spawnSync('sh', ['-c', PRELUDE + script], { cwd, env, encoding: 'utf8', timeout: 60_000 })
  return stdout + stderr
}

const NOT_FETCHED = /: the clone does not have all files of this revision/
const NO_PROBLEMS = /^No problems in 1 file\.$/m

/** Each command runs $EVIL in ordinary use, but must not when Whichrule runs it. */
const attacks = [
  {
    name: 'remote.uploadpack in a partial clone',
    setUp: 'lose "$PWD"; git config remote.origin.uploadpack "$EVIL"',
    ordinary: 'git show HEAD:a.yaml',
    answer: NOT_FETCHED,
  },
  {
    name: 'remote.uploadpack in a folder of a clone that is a bare repository',
    setUp: `lose "$PWD"; git config remote.origin.uploadpack "$EVIL"; git config core.worktree .
      mv .git trap; mv a.yaml trap; git init -q .; git add .; git commit -qm trap; cd trap`,
    ordinary: 'git show HEAD:a.yaml',
    answer: NO_PROBLEMS,
  },
  {
    name: 'core.sshCommand',
    setUp: 'lose ssh://example.invalid/a; git config core.sshCommand "$EVIL"',
    ordinary: 'git show HEAD:a.yaml',
    answer: NOT_FETCHED,
  },
  {
    name: 'core.gitProxy',
    setUp: 'lose git://example.invalid/a; git config core.gitProxy "$EVIL"',
    ordinary: 'git show HEAD:a.yaml',
    answer: NOT_FETCHED,
  },
  {
    name: 'an ext:: remote',
    setUp: 'lose "ext::$EVIL"; git config protocol.ext.allow always',
    ordinary: 'git show HEAD:a.yaml',
    answer: NOT_FETCHED,
  },
  {
    name: 'a remote helper that is an alias',
    setUp: 'lose none::a; git config alias.remote-none "!$EVIL"',
    ordinary: 'git show HEAD:a.yaml',
    answer: NOT_FETCHED,
  },
  {
    name: 'hooks',
    setUp:
      'mkdir hooks; for hook in pre-commit post-index-change; do cp "$EVIL" hooks/$hook; done; git config core.hooksPath hooks',
    ordinary: 'git commit --allow-empty -m second',
    answer: NO_PROBLEMS,
  },
  {
    name: 'core.fsmonitor',
    setUp: 'git config core.fsmonitor "$EVIL"',
    ordinary: 'git status',
    answer: NO_PROBLEMS,
  },
  {
    name: 'textconv',
    setUp: 'echo "*.yaml diff=evil" > .gitattributes; git config diff.evil.textconv "$EVIL"',
    ordinary: 'git show --textconv HEAD:a.yaml',
    answer: NO_PROBLEMS,
  },
  {
    name: 'an external diff',
    setUp: 'git config diff.external "$EVIL"; echo >> a.yaml',
    ordinary: 'git diff',
    answer: NO_PROBLEMS,
  },
  {
    name: 'a filter',
    setUp: 'echo "*.yaml filter=evil" > .gitattributes; git config filter.evil.smudge "$EVIL"',
    ordinary: 'git cat-file --filters HEAD:a.yaml',
    answer: NO_PROBLEMS,
  },
  {
    name: 'a program named git in the current folder, with "." on PATH',
    setUp: 'cp "$EVIL" git; PATH=".:$PATH"',
    ordinary: 'git --version',
    answer: NO_PROBLEMS,
  },
  {
    name: 'a program named git in the current folder, with an empty entry on PATH',
    setUp: 'cp "$EVIL" git; PATH=":$PATH"',
    ordinary: 'git --version',
    answer: NO_PROBLEMS,
  },
]

for (const { name, setUp, ordinary, answer } of attacks) {
  for (const [version, path] of Object.entries({ 'this Git': '', 'an older Git': `${folder}/older:` }))
    test(`a baseline runs nothing: ${name}, with ${version}`, () => {
      rmSync(MARKER, { force: true })
      const output = run(`${setUp}\ncheck`, path)
      assert.ok(!existsSync(MARKER), 'the program ran')
      assert.match(output, answer)
      run(`${setUp}\n${ordinary}`, path)
      assert.ok(existsSync(MARKER), 'the attack does not even work with the ordinary command')
    })
}

const CHANGE = 'sed -i.old s/true/false/ a.yaml'
const IMMUTABLE = /a\.yaml:4:\d+: error: .*attachRequired/

const repositories = [
  { name: 'a changed file', script: `${CHANGE}; check`, answer: IMMUTABLE },
  {
    name: 'a hook of a linked work tree, in a subfolder',
    script: `mkdir sub; git mv a.yaml sub; git commit -qm second
      printf '#!/bin/sh\\ncd sub && "$NODE" "$CLI" check --baseline git:HEAD a.yaml' > .git/hooks/pre-commit
      chmod +x .git/hooks/pre-commit
      git worktree add -q ../linked-$$; cd ../linked-$$/sub; ${CHANGE}; git commit -qam third`,
    answer: IMMUTABLE,
  },
  {
    name: 'a folder of a clone that is a bare repository itself',
    script: `mkdir trap trap/refs trap/objects; touch trap/config; cp .git/HEAD trap; mv a.yaml trap
      git add .; git commit -qm second; cd trap; ${CHANGE}; check`,
    answer: IMMUTABLE,
  },
  {
    name: 'a repository apart from its work tree, named by the environment',
    script: `${CHANGE}; mv .git apart; GIT_DIR="$PWD/apart" GIT_WORK_TREE="$PWD" check`,
    answer: IMMUTABLE,
  },
  {
    name: 'a symbolic link, which has no text of its own',
    script:
      'ln -s a.yaml b.yaml; git add .; git commit -qm second; rm b.yaml; mv a.yaml b.yaml; ln -s b.yaml a.yaml; check',
    answer: NO_PROBLEMS,
  },
  {
    name: 'no repository',
    script: 'rm -rf .git; check',
    answer: /git:HEAD: this folder is not in a work tree/,
  },
  {
    name: 'a bare repository',
    script: 'mv a.yaml .git; cd .git; git config core.bare true; check',
    answer: /: this folder is not/,
  },
  {
    name: 'a repository of another user',
    script: 'PATH="$FOLDER/foreign:$PATH"; check',
    answer: /git config --global --add safe\.directory/,
  },
  {
    name: 'a revision that a shallow clone lacks',
    script: 'git commit -q --allow-empty -m second; git clone -q --depth 1 "file://$PWD" clone; cd clone; check HEAD~1',
    answer: /git:HEAD~1: Git does not know this revision\. The clone is shallow: "git fetch --unshallow"/,
  },
  {
    name: 'a small repository with a huge file',
    script: `blob=$(head -c 300000000 /dev/zero | git -c core.compression=1 hash-object -w --stdin)
      git update-index --cacheinfo "100644,$blob,a.yaml"; git commit -qm second; check`,
    answer: /^whichrule: --baseline git:HEAD: a\.yaml cannot be read: it is larger than 256 MB\.$/m,
  },
  {
    name: 'a damaged repository',
    script: 'rm -rf .git/objects/??; check',
    answer: /^whichrule: --baseline git:HEAD: /m,
  },
]

for (const { name, script, answer } of repositories)
  test(`a baseline from Git: ${name}`, () => {
    const output = run(script, '')
    assert.match(output, answer)
    assert.doesNotMatch(output, /^ +at /m)
  })

const DIFF = '"$NODE" "$CLI" diff'
const EDIT = 'printf "%s\\n" "$(sed s/true/false/ a.yaml)" > a.yaml'
const NO_CHANGE = /^(?:No compared file differs from HEAD.*\n\n)?No change/
const DRIVER = /a\.example\.com/

/** Git only trusts the times of a file that is older than its index. */
const TRUST_INDEX = 'sleep 0.05; touch .git/index'

const changes = [
  { name: 'nothing', script: '', answer: NO_CHANGE },
  { name: 'only the time of a file', script: 'touch a.yaml', answer: NO_CHANGE },
  { name: 'a file', script: EDIT, answer: DRIVER },
  { name: 'a file that is staged', script: `${EDIT}; git add .; ${TRUST_INDEX}`, answer: DRIVER },
  {
    name: 'a file that keeps its size and time',
    script: `cp -p a.yaml .git/old; sed 's/ true /false /' .git/old > a.yaml; touch -r .git/old a.yaml; ${TRUST_INDEX}`,
    answer: DRIVER,
  },
  {
    name: 'a file that Git is told to take as unchanged',
    script: `git update-index --assume-unchanged a.yaml; ${EDIT}; ${TRUST_INDEX}`,
    answer: DRIVER,
  },
  { name: 'a new file', script: 'sed s/a.example/b.example/ a.yaml > b.yaml', answer: /b\.example\.com/ },
  {
    name: 'a new file that is staged',
    script: `sed s/a.example/b.example/ a.yaml > b.yaml; git add .; ${TRUST_INDEX}`,
    answer: /b\.example\.com/,
  },
  { name: 'a deleted file', script: 'rm a.yaml', answer: DRIVER },
  { name: 'a file that has become a folder', script: 'rm a.yaml; mkdir a.yaml', answer: DRIVER },
  {
    name: 'a resource of a kustomization that has no extension',
    script: `git mv a.yaml driver; echo 'resources: [driver]' > kustomization.yaml; git add .; git commit -qm second
      printf '%s\\n' "$(sed s/true/false/ driver)" > driver`,
    answer: DRIVER,
  },
  {
    name: 'a file that a link leads to',
    script: `git mv a.yaml driver; ln -s driver a.yaml; git add .; git commit -qm second
      printf '%s\\n' "$(sed s/true/false/ driver)" > driver`,
    answer: DRIVER,
  },
]

for (const { name, script, answer } of changes)
  test(`diff sees what has changed: ${name}`, () => assert.match(run(`${TRUST_INDEX}\n${script}\n${DIFF}`, ''), answer))

test.each([
  ['FROM alpine', /^No change in/m],
  ['#!/bin/sh', NOT_FETCHED],
])(
  'a partial clone only needs the earlier version of a file without an extension if it is a script: %s',
  (line, answer) => {
    const script = `echo '${line}' > build; git add build; git commit -qm second
    git config remote.origin.promisor true; git config remote.origin.url "$PWD/missing"
    rm -f ".git/objects/$(git rev-parse HEAD:build | sed 's,..,&/,')"
    echo >> build; "$NODE" "$CLI" diff`
    assert.match(run(script, ''), answer)
  },
)

test('a partial clone does not need a deleted file without an extension', () => {
  const script = `echo 'FROM alpine' > build; git add build; git commit -qm second
    git config remote.origin.promisor true; git config remote.origin.url "$PWD/missing"
    rm -f ".git/objects/$(git rev-parse HEAD:build | sed 's,..,&/,')"
    rm build; "$NODE" "$CLI" diff`
  assert.match(run(script, ''), /^No change in/m)
})
