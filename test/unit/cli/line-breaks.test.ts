import assert from 'node:assert/strict'
import { test } from 'vitest'
import { folderWith, runIn } from '../../support/cli/in-process.ts'

/** In a double-quoted YAML string. */
const BREAK = String.raw`\n# INJECTED\n`

const createRbac = (name: string, verbs: string): string => `apiVersion: v1
kind: ServiceAccount
metadata: {name: loom, namespace: mill}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: "${name}", namespace: mill}
rules: [{apiGroups: [""], resources: [secrets], verbs: [${verbs}]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: "${name}", namespace: mill}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: "${name}"}
subjects: [{kind: ServiceAccount, name: loom, namespace: mill}, {kind: User, name: "${name}"}]
`

const createWorkload = (name: string, app: string): string => `---
apiVersion: v1
kind: Pod
metadata: {name: "${name}", namespace: mill, labels: {app: ${app}}}
spec: {serviceAccountName: loom, containers: [{name: main, image: loom}]}
`

const createObjects = (name: string, verbs: string): string => `${createRbac(name, verbs)}---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: closed, namespace: mill}
spec: {podSelector: {}, ingress: [{from: [{podSelector: {matchLabels: {app: web}}}], ports: [{port: ${verbs.length}}]}]}
${createWorkload('web', 'web')}${createWorkload(name, 'db')}`

const createChart = (verbs: string) => ({
  'chart/Chart.yaml': 'apiVersion: v2\nname: loom\nversion: 1.0.0\n',
  'chart/templates/all.yaml': createObjects('db', verbs),
})

const PROJECTS: Record<string, (verbs: string) => Record<string, string>> = {
  'an object': verbs => ({ 'all.yaml': createObjects(`db${BREAK}`, verbs) }),
  'a file': verbs =>
    process.platform === 'win32' ? createChart(verbs) : { 'a\n# INJECTED.yaml': createObjects('db', verbs) },
  'a job': verbs => ({
    ...createChart(verbs),
    '.gitlab-ci.yml': ['a', 'b']
      .map(job => `"${job}${BREAK}":\n  script: helm install loom ./chart -n mill --set job=${job} -f $VALUES\n`)
      .join(''),
  }),
  'an environment': verbs => ({
    ...createChart(verbs),
    'helmfile.yaml': `environments: {"a${BREAK}": {}, "b${BREAK}": {}}\n---\nreleases: [{name: loom, namespace: mill, chart: ./chart}]\n`,
  }),
  'a release': verbs => ({
    ...createChart(verbs),
    'helmfile.yaml': `releases:
- {name: "a${BREAK}", namespace: mill, chart: ./chart}
- {name: "b${BREAK}", namespace: mill, chart: "far/b${BREAK}", values: [{verbs: "${verbs}"}]}
`,
  }),
  'a configured target': verbs => ({
    ...createChart(verbs),
    '.whichrule.yaml': `targets:\n  "a${BREAK}": {helm: chart}\n  "b${BREAK}": {helm: chart, set: [a=true]}\n`,
  }),
}

const withFormats = (command: string[], formats: string): string[][] =>
  formats.split(' ').map(format => [...command, '--format', format])

const COMMANDS = [
  ...withFormats(['check', '--preset', 'security'], 'text github junit'),
  ...withFormats(['reach'], 'text markdown mermaid svg'),
  ...withFormats(['reach', '--workload', 'mill/web'], 'text markdown'),
  ...withFormats(['diff', '--baseline', '../before', '--fail-on', 'danger'], 'text markdown'),
  ['explain', 'list secrets -n mill --as mill/loom', '--verbose'],
  ['explain', 'mill/web -> mill/web 80', '--verbose'],
  ['permissions', '--as', 'mill/loom'],
  ['permissions', 'get secrets'],
  ['permissions', 'become cluster-admin'],
  ['permissions', '--as', 'nobody'],
  ['permissions', 'delete nodes'],
  ['allow', 'list pods -n mill --as mill/loom'],
  ['targets'],
  ['download', '--dry-run'],
]

const inFolder = (folder: string, files: Record<string, string>) =>
  Object.fromEntries(Object.entries(files).map(([name, text]) => [`${folder}/${name}`, text]))

test.each(Object.entries(PROJECTS))('a line break in the name of %s starts no line', async (_, create) => {
  const folder = folderWith({ ...inFolder('before', create('get')), ...inFolder('after', create('get, list')) })
  const broken: string[] = []
  for (const args of COMMANDS) {
    const { stdout, stderr } = await runIn(`${folder}/after`, args)
    assert.doesNotMatch(stderr, /unknown option|Did you mean:/)
    const lines = `${stdout}\n${stderr}`.match(/.*\n\s*# INJECTED.*/g) ?? []
    broken.push(...lines.map(line => `${args.join(' ')}: ${line}`))
  }
  assert.deepEqual(broken, [])
})
