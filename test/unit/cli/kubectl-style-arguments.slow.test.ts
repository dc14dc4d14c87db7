import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'vitest'
import { folderWith, runIn, runWith } from '../../support/cli/in-process.ts'

const role = (verbs: string) => `apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: reader, namespace: shop }
rules: [{ apiGroups: [''], resources: [pods, pods/log], verbs: [${verbs}] }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: reader, namespace: shop }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: reader }
subjects: [{ kind: User, name: alice }, { kind: Group, name: dev }]
`

const pod = (name: string) => `apiVersion: v1
kind: Pod
metadata: { name: ${name}, namespace: shop }
spec: { containers: [{ name: main, image: main }] }
`

const FILES = {
  'roles.yaml': role('get'),
  'web/pod.yaml': pod('web'),
  'db.yaml': pod('db'),
  // The -n of a request must not move this binding.
  'loose.yaml': role('delete').replaceAll('name: reader, namespace: shop', 'name: reader'),
}

/** Each line, and the same command with the request in quotes. "|" separates its arguments. */
const SAME = {
  'explain get pods -n shop --as alice': 'explain|get pods -n shop --as alice',
  'explain delete pods web -n lab --as alice': 'explain|delete pods web -n lab --as alice',
  'explain -nshop --as=bob get pods --as-group dev --subresource log':
    'explain|get pods/log -n shop --as bob --as-group dev',
  'explain list pods -A -l app=web --as alice -o=json': 'explain|list pods -A -l app=web --as alice|--format|json',
  'explain get pods in shop as alice -f roles.yaml': 'explain|get pods in shop as alice|roles.yaml',
  'explain roles.yaml get pods --all-namespaces': 'explain|roles.yaml|get pods -A',
  'explain GET /api/v1/namespaces/shop/pods/web --as-group dev --as bob':
    'explain|GET /api/v1/namespaces/shop/pods/web as bob group dev',
  'explain web -> db 5432': 'explain|web -> db 5432',
  'explain kubectl get pods -o wide -n shop --as alice --verbose':
    'explain|kubectl get pods -n shop --as alice|--verbose',
  'explain --as alice kubectl exec web -n shop -- ls --verbose': 'explain|kubectl exec web -n shop --as alice -- ls',
  'allow list pods -n shop --as alice -f roles.yaml': 'allow|list pods -n shop --as alice|roles.yaml',
  'permissions get pods -n shop': 'permissions|get pods -n shop',
  'check -f roles.yaml --filename db.yaml --output json': 'check|roles.yaml|db.yaml|--format|json',
  'check -o json --kubernetes-version v1.34.2+k3s1': 'check|--format|json|--kubernetes-version|v1.34.2',
}

for (const [line, quoted] of Object.entries(SAME)) {
  test(`${line} is the same as ${quoted}`, async () => {
    const folder = folderWith(FILES)
    const result = await runIn(folder, line.split(' '))
    assert.notEqual(result.status, 2, result.stderr)
    assert.deepEqual(result, await runIn(folder, quoted.split('|')))
  })
}

const MEANT = {
  'auth can-i get pods --as alice -q': 'whichrule explain get pods --as alice',
  'can-i --list --as alice': 'whichrule permissions --as alice',
  'who-can get secrets': 'whichrule permissions get secrets',
  'lint . --quiet': 'whichrule check . --severity error',
  'get pods': 'whichrule explain get pods',
  web: 'whichrule check web',
  '-n shop reach': 'whichrule reach -n shop',
  'chek --formt=json': 'whichrule check --format json',
  'check -R -f web -o yaml': 'whichrule check -f web -o json',
  'check --as audit-policy': 'whichrule check --read-as audit-policy',
  'allow get * --dry-run': 'whichrule allow get "*"',
  'allow get pods --write --dry-run': 'whichrule allow get pods',
  'allow get pods --dry-run=client --fix': 'whichrule allow get pods',
  'explain get pods roles.yaml': 'whichrule explain get pods -f roles.yaml',
  'explain shop/web - 5432': 'whichrule explain "shop/web -> DESTINATION PORT"',
  'check -f https://example.com/a.yaml': 'curl -fsSL https://example.com/a.yaml | whichrule check -f -',
  'diff main..topic': 'whichrule diff main',
  'explain auth can-i get pods': 'whichrule explain get pods',
  'check -format json': 'whichrule check --format json',
  'check --fix --diff --no-color --exit-zero': 'whichrule check --fix --dry-run --fail-on never',
  'diff --stat --exit-code': 'whichrule diff',
  'allow get pods -o patch': 'whichrule allow get pods -o text',
  '-C web targets': 'whichrule targets --filename web',
  'version --short': 'whichrule version',
  'reach cart': 'whichrule reach --workload cart',
  'reach cart db': 'whichrule explain "cart -> db"',
  'help lint': 'whichrule help check',
}

for (const [line, meant] of Object.entries(MEANT)) {
  test(`${line} suggests ${meant}`, async () => {
    const { status, stdout, stderr } = await runWith(FILES, line)
    assert.deepEqual([status, stdout, stderr.split('\n')[1]], [2, '', `  ${meant}`])
  })
}

test('the options of a request are rejected where they would have no effect', async () => {
  const { stderr } = await runWith(FILES, 'explain --requests log.txt --as alice')
  assert.equal(stderr, 'whichrule: --as cannot be used with --requests.\n')
})

test.each([
  'check URL',
  'check URL URL/b',
  'check -f URL',
  'check -k URL',
  'lint --helm=URL',
  'diff --baseline URL',
  'URL',
])('%s does not repeat the credentials of the URL', async line => {
  const { status, stderr } = await runWith(FILES, line.replaceAll('URL', 'https://bot:SECRET@example.com/a?SECRET'))
  assert.equal(status, 2)
  assert.doesNotMatch(stderr, /SECRET/)
})

test('an invalid command is not suggested', async () => {
  assert.equal((await runWith(FILES, 'check --as alice')).stderr, 'whichrule: unknown option --as.\n')
})

test('diff takes a revision as git diff does', async () => {
  const cwd = folderWith({ 'roles.yaml': role('get') })
  const git = (line: string) =>
    execFileSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@example.com', ...line.split(' ')], { cwd })
  for (const line of ['init -q -b main', 'add .', 'commit -qm one', 'checkout -qb topic']) git(line)
  writeFileSync(join(cwd, 'roles.yaml'), role('get, delete'))
  git('commit -qam two')
  for (const revision of ['main', 'HEAD~1', 'main...HEAD', 'main..HEAD', 'main...'])
    assert.match((await runIn(cwd, ['diff', revision, 'roles.yaml'])).stdout, /delete/, revision)
  assert.match((await runIn(cwd, ['diff', 'topic'])).stdout, /No change/)
  assert.match((await runIn(cwd, ['diff', 'topic', 'main'])).stderr, /Check out main/)
})

test('two paths are filters for diff if one of them has changed', async () => {
  const cwd = folderWith({ 'a/roles.yaml': role('get'), 'b/pod.yaml': pod('web') })
  for (const line of ['init -q', 'add .', '-c user.name=a -c user.email=a@example.com commit -qm one'])
    execFileSync('git', line.split(' '), { cwd })
  writeFileSync(join(cwd, 'a/roles.yaml'), role('get, delete'))
  const { status, stdout } = await runIn(cwd, ['diff', 'a', 'b', '--fail-on', 'danger'])
  assert.equal(status, 0)
  assert.match(stdout, /delete/)
})

test('-f after a chart gives values, as for Helm', async () => {
  const chart = {
    'chart/Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n',
    'chart/values.yaml': 'verb: get\n',
    'chart/templates/role.yaml': role('{{ .Values.verb }}'),
    'prod.yaml': 'verb: delete\n',
  }
  const { stdout } = await runWith(chart, 'explain delete pods -n shop --as alice -f chart -f prod.yaml')
  assert.match(stdout, /Allowed/)
})
