/** Random projects that have a marker in each place for a password. No policy has the marker. */
import type { Random } from '../random.ts'

export const MARKER = 'CANARY7f3a'

export interface SecretProject {
  files: Record<string, string>
  /** The options that select its target. */
  options: string[]
}

const pick = <T>(random: Random, items: readonly T[]): T => items[random(items.length)] as T

const shuffle = <T>(random: Random, items: readonly T[]): T[] =>
  items
    .map(item => ({ item, rank: random(1000) }))
    .sort((a, b) => a.rank - b.rank)
    .map(({ item }) => item)

const indent = (text: string): string => text.replace(/^/gm, '  ')

const VALID_PASSWORDS = [MARKER, `"${MARKER} #"`, `x # was ${MARKER}`, `|\n  ${MARKER}`, `http://u:%${MARKER}@db`]

/** Each is a syntax error after a key. */
export const BROKEN_PASSWORDS = [
  `@${MARKER}`,
  `*${MARKER}`,
  `*${MARKER}!`,
  `&${MARKER} [*${MARKER}]`,
  `!!int ${MARKER}`,
  `"${MARKER}`,
  `"${MARKER}”`,
  `"\\q${MARKER}"`,
  `[${MARKER}`,
  `${MARKER}: x`,
  `x\n\t${MARKER}`,
  `x\n${MARKER}\ny: z`,
]

/** Chooses the line breaks, the last line break and a byte order mark. */
function encode(random: Random, text: string): string {
  const lines = text + pick(random, ['\n', '\n', ''])
  return pick(random, ['', '', '', '\ufeff']) + lines.replaceAll('\n', pick(random, ['\n', '\n', '\r\n']))
}

const ACCOUNT = 'apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: loom, namespace: mill}'

const BINDING = `apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: loom, namespace: mill}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: loom}
subjects: [{kind: ServiceAccount, name: loom, namespace: mill}]`

const POD = `apiVersion: v1
kind: Pod
metadata: {name: loom, namespace: mill}
spec:
  serviceAccountName: loom
  containers: [{name: main, image: loom, env: [{name: PASSWORD, value: {{ quote .Values.db.password }} }]}]`

/** `password` is a scalar on one line. */
const createSettings = (password: string): string[] => [
  `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: loom, namespace: mill}\ndata:\n${indent(`password: ${password}`)}`,
  `apiVersion: batch/v1
kind: Job
metadata: {name: migrate, namespace: mill}
spec:
  template:
    spec:
      containers:
      - name: main
        image: loom
        command: [migrate, ${password} ]
        args: [--password, ${password} ]
        env: [{name: PASSWORD, value: ${password} }]`,
]

const createRole = (verb: string): string => `apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: loom, namespace: mill}
rules:
  - apiGroups: [""]
    resources: [configmaps]
    verbs: [${verb}]`

function createSecret(random: Random, password: string): string {
  const data = `${pick(random, ['data', 'stringData'])}:\n${indent(`password: ${password}`)}`
  return shuffle(random, ['apiVersion: v1', 'kind: Secret', 'metadata: {name: loom, namespace: mill}', data]).join('\n')
}

/** Actions that can fail with a message about their argument. */
export const FAILING_ACTIONS = [
  'fail (printf "weak password %s" .Values.db.password)',
  'fail (toYaml .Values | upper)',
  'required (print "no user for " .Values.db.password) .Values.db.user',
  'semver .Values.db.password',
  'semverCompare .Values.db.password "1.0.0"',
  'urlParse (print "% " .Values.db.password)',
  'urlJoin (dict "userinfo" (print "% " .Values.db.password))',
  'snakecase .Values.db.password',
  'camelcase .Values.db.password',
  'regexFind (print "(" .Values.db.password) "a"',
  'tpl (print "{{ $" .Values.db.password " }}") .',
  'print "*" .Values.db.password',
]

function createValues(random: Random, password: string): string {
  const rules = ['{}', '\n  extraRules: []', `\n  extraRules: []\n  token: ${MARKER}`, `\n  token: ${MARKER}`]
  const optional = [`rbac: ${pick(random, rules)}`, `# token: ${MARKER}`, `token: ${MARKER}`, 'kind: Job', 'ha: true']
  const entries = [pick(random, [`db:\n${indent(`password: ${password}`)}`, `password: ${password}`])]
  return encode(random, shuffle(random, [...entries, ...optional.filter(() => random(2))]).join('\n'))
}

interface ChartChoices {
  password?: string
  action?: string
}

export function createChart(random: Random, { password, action = '.Values.db.password' }: ChartChoices): SecretProject {
  const role = `${createRole('get')}\n  {{- with .Values.rbac.extraRules }}\n  {{- toYaml . | nindent 2 }}\n  {{- end }}`
  const files = {
    'chart/Chart.yaml': 'apiVersion: v2\nname: loom\nversion: 1.0.0\n',
    'chart/values.yaml': `rbac:\n  extraRules: []\n  key: ${MARKER}\ndb:\n  password: ${MARKER}\n`,
    'chart/templates/rbac.yaml': `${[ACCOUNT, role, BINDING, POD].join('\n---\n')}\n`,
    'chart/templates/secret.yaml': `${createSecret(random, `{{ ${action} }}`)}\n`,
    'chart/templates/settings.yaml': `${createSettings('{{ quote .Values.db.password }}').join('\n---\n')}\n`,
    'live.yaml': createValues(random, password ?? pick(random, VALID_PASSWORDS)),
  }
  const set = `db.password=${MARKER},${MARKER}${pick(random, ['=', '=x', '=true'])},list={${MARKER}}`
  if (random(3) > 0) return { files, options: ['--helm', 'chart', '--values', 'live.yaml', '--set', set] }
  const configuration = `targets:\n  live: {helm: chart, values: [live.yaml], set: ["${set}"]}\n`
  return { files: { ...files, '.whichrule.yaml': configuration }, options: pick(random, [[], ['--target', 'live']]) }
}

const HELM = 'helm upgrade --install loom ./chart -n mill'

/** Pipelines that pass a value of their matrix to --set. `flags` has TOKEN for that value. */
const PIPELINES: ((flags: string, tokens: readonly string[]) => Record<string, string>)[] = [
  (flags, tokens) => ({
    '.github/workflows/ship.yml': `on: push
jobs:
  ship:
    runs-on: ubuntu-latest
    strategy: {matrix: {include: ${JSON.stringify(tokens.map((token, at) => ({ stage: `s${at}`, token })))}}}
    steps:
    - run: ${HELM} ${flags.replace('TOKEN', () => '${{ matrix.token }}')}
`,
  }),
  (flags, tokens) => ({
    '.gitlab-ci.yml': `ship:
  parallel: {matrix: [{TOKEN: ${JSON.stringify(tokens)}}]}
  script: ${HELM} ${flags.replace('TOKEN', () => '$TOKEN')}
`,
  }),
]

export function createPipeline(random: Random): SecretProject {
  const flags = pick(random, ['--set db.password=TOKEN', '--set-string "db.password=TOKEN"', '--set=db.password=TOKEN'])
  const tokens = ['a', 'b'].map(start => start + pick(random, [MARKER, `/${MARKER}`, `,${MARKER}=`, `,${MARKER}=x`]))
  const chart = Object.entries(createChart(random, {}).files).filter(([name]) => name.startsWith('chart/'))
  return { files: { ...Object.fromEntries(chart), ...pick(random, PIPELINES)(flags, tokens) }, options: [] }
}

const toItem = (object: string): string => `- ${indent(object).trimStart()}`

const createRelease = (password: string): string => `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: loom, namespace: mill}
spec:
  chart: {spec: {chart: loom, sourceRef: {kind: HelmRepository, name: charts}}}
  values:
${indent(indent(`password: ${password}`))}`

const createApplication = (password: string): string => `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: loom, namespace: mill}
spec:
  destination: {namespace: mill}
  source:
    chart: loom
    helm:
      parameters: [{name: token, value: ${MARKER}}]
      values: "key: ${MARKER}"
      valuesObject:
${`password: ${password}`.replace(/^/gm, ' '.repeat(8))}`

/** The ways to keep a password next to a role. */
export const LAYOUTS = {
  documents: (random, objects, password) => ({
    'all.yaml': shuffle(random, [...objects, createSecret(random, password)]).join('\n---\n'),
  }),
  list(random, objects, password) {
    const items = shuffle(random, [...objects, createSecret(random, password)]).map(toItem)
    return { 'all.yaml': `apiVersion: v1\nkind: List\nitems:\n${items.join('\n')}` }
  },
  'inline values': (random, objects, password) => ({
    'all.yaml': shuffle(random, [...objects, createRelease(password)]).join('\n---\n'),
  }),
  'settings of a build': (random, objects, password) => ({
    'kustomization.yaml': 'resources:\n- all.yaml',
    'all.yaml': shuffle(random, [
      ...objects,
      ...createSettings(MARKER),
      pick(random, [createRelease, createApplication])(password),
    ]).join('\n---\n'),
  }),
  generator(random, objects, password) {
    const generator = `secretGenerator:\n- name: loom\n  literals:\n  - ${password.replaceAll('\n', '\n  ')}`
    return {
      'kustomization.yaml': shuffle(random, ['resources:\n- all.yaml', generator, 'namespace: mill']).join('\n'),
      'all.yaml': objects.join('\n---\n'),
    }
  },
} satisfies Record<string, (random: Random, objects: string[], password: string) => Record<string, string>>

/** The verb "GET" is a mistake that has a fix. */
export function createManifests(random: Random, layout: keyof typeof LAYOUTS, password?: string): SecretProject {
  const objects = [ACCOUNT, createRole(pick(random, ['get', 'GET'])), BINDING]
  const texts = LAYOUTS[layout](random, objects, password ?? pick(random, VALID_PASSWORDS))
  const files = Object.fromEntries(Object.entries(texts).map(([name, text]) => [name, encode(random, text)]))
  const named = Object.keys(files).flatMap(name => ['-f', name])
  return { files, options: pick(random, [[], named, 'kustomization.yaml' in files ? ['-k', '.'] : named]) }
}
