/** Answers about files that kustomizations take in are those about what kustomize builds. */
import assert from 'node:assert/strict'
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { after, describe, it } from 'node:test'
import { explain, type SourceText } from '../../server/src/index.ts'
import { pathWithKubernetesTools } from '../install/kubernetes-tools.ts'
import { renderText } from './render-text.ts'

process.env.PATH = await pathWithKubernetesTools()

const BASE = `apiVersion: v1
kind: ServiceAccount
metadata: { name: manager, namespace: system }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: leader, namespace: system }
rules:
  - { apiGroups: [""], resources: [configmaps], resourceNames: [settings], verbs: [get] }
  - { apiGroups: [""], resources: [pods], verbs: [list] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: leader, namespace: system }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: leader }
subjects: [{ kind: ServiceAccount, name: manager, namespace: system }, { kind: ServiceAccount, name: other, namespace: ci }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: nodes }
rules: [{ apiGroups: [""], resources: [nodes], verbs: [list] }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: nodes }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: nodes }
subjects: [{ kind: ServiceAccount, name: manager, namespace: system }]
---
apiVersion: v1
kind: ConfigMap
metadata: { name: settings, namespace: system }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: manager, namespace: system }
spec:
  selector: { matchLabels: { app: manager } }
  template:
    metadata: { labels: { app: manager } }
    spec: { serviceAccountName: manager, containers: [{ name: manager, image: manager }] }
---
apiVersion: v1
kind: Service
metadata: { name: metrics, namespace: system }
spec: { selector: { app: manager }, ports: [{ port: 80, targetPort: 8443 }] }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: manager, namespace: system }
spec:
  podSelector: { matchLabels: { app: manager } }
  policyTypes: [Ingress, Egress]
  ingress: [{ from: [{ podSelector: { matchLabels: { app: manager } } }], ports: [{ port: 8443 }] }]
  egress: [{ to: [{ namespaceSelector: {}, podSelector: { matchLabels: { k8s-app: kube-dns } } }] }]
`

const folder = mkdtempSync(join(tmpdir(), 'kustomized-'))
after(() => rmSync(folder, { recursive: true }))

const OVERLAYS = {
  'nothing changes': '',
  'a namespace': 'namespace: prod',
  'a prefix and a suffix': 'namePrefix: my-\nnameSuffix: -x',
  'a namespace and a prefix': 'namespace: prod\nnamePrefix: my-',
  commonLabels: 'namespace: prod\ncommonLabels: { env: prod }',
  'labels in selectors': 'labels: [{ pairs: { env: prod }, includeSelectors: true }]',
  'labels in templates': 'labels: [{ pairs: { env: prod }, includeTemplates: true }]',
  'labels of objects': 'labels: [{ pairs: { app: other } }]',
}

const REQUESTS = ['system', 'prod'].flatMap(namespace =>
  ['manager', 'my-manager', 'my-manager-x'].flatMap(name => [
    `list pods -n ${namespace} --as system:serviceaccount:${namespace}:${name}`,
    `list pods -n ${namespace} --as system:serviceaccount:ci:other`,
    `list nodes --as system:serviceaccount:${namespace}:${name}`,
    `get configmaps my-settings -n ${namespace} --as system:serviceaccount:${namespace}:${name}`,
    `${namespace}/${name} -> kube-system/kube-dns UDP 53`,
    `${namespace}/${name} -> ${namespace}/${name} 8443`,
    `${namespace}/(app=manager) -> ${namespace}/${name} 8443`,
    `${namespace}/(app=manager,env=prod) -> ${namespace}/(app=manager) 8443`,
  ]),
)

describe('Answers about the files are those about what kustomize builds with', () => {
  for (const [title, changes] of Object.entries(OVERLAYS)) {
    it(title, async () => {
      const project = write({ 'prod/kustomization.yaml': `resources: [../base]\n${changes}\n` })
      const built = [await renderText({ kustomize: 'prod' }, project)]
      for (const request of REQUESTS) {
        assert.deepEqual(answers(textsIn(project), request), answers(built, request), request)
      }
    })
  }
})

it('Objects of the same name in different folders keep their own references', async () => {
  const operator = (name: string) => ({
    [`${name}/all.yaml`]: BASE.replace('resources: [pods]', `resources: [${name}]`),
    [`${name}/kustomization.yaml`]: `namespace: ${name}\nnamePrefix: ${name}-\nresources: [all.yaml]\n`,
  })
  const project = write({
    ...operator('jobs'),
    ...operator('nodes'),
    'prod/kustomization.yaml': 'resources: [../jobs, ../nodes]\n',
  })
  const built = [await renderText({ kustomize: 'prod' }, project)]
  for (const name of ['jobs', 'nodes']) {
    for (const resource of ['jobs', 'nodes']) {
      const request = `list ${resource}. -n ${name} --as system:serviceaccount:${name}:${name}-manager`
      assert.deepEqual(answers(textsIn(project), request), answers(built, request), request)
    }
  }
})

it('An answer does not depend on an overlay that also has the service account or the pods', async () => {
  const project = write({
    'prod/kustomization.yaml': 'resources: [../base, ../ops]\n',
    'test/kustomization.yaml': 'resources: [../base]\n',
    'ops/kustomization.yaml': 'resources: [all.yaml]\n',
    'ops/all.yaml': BASE.replaceAll('system', 'ops').replaceAll('name: nodes', 'name: all-nodes'),
  })
  const built = [await renderText({ kustomize: 'prod' }, project)]
  for (const request of [
    'list pods -n ops --as system:serviceaccount:ops:manager',
    'ops/manager -> ops/manager 8443',
  ]) {
    assert.deepEqual(answers(textsIn(project), request), answers(built, request), request)
  }
})

const ROLE = `kind: Role
apiVersion: rbac.authorization.k8s.io/v1
metadata: { name: leader, namespace: system }
rules: []`
const POLICY = `kind: NetworkPolicy
apiVersion: networking.k8s.io/v1
metadata: { name: manager, namespace: system }
spec: { ingress: [], egress: [{}] }`

const inline = (patch: string, target = '') =>
  `patches: [{ ${target && `target: { ${target} }, `}patch: ${JSON.stringify(patch)} }]`

const PATCHES: Record<string, Record<string, string>> = {
  'a patch in a file': { 'prod/kustomization.yaml': 'patches: [{ path: role.yaml }]', 'prod/role.yaml': ROLE },
  'a patch with a target': {
    'prod/kustomization.yaml': 'patches: [{ path: ops.yaml, target: { kind: NetworkPolicy } }]',
    'prod/ops.yaml': '- { op: remove, path: /spec/podSelector/matchLabels }',
  },
  'a patch in the kustomization': {
    'prod/kustomization.yaml': `patches:\n  - patch: |-\n      ${POLICY.replaceAll('\n', '\n      ')}`,
  },
  'a patch in a component': {
    'prod/kustomization.yaml': 'components: [../strict]',
    'strict/kustomization.yaml':
      'kind: Component\napiVersion: kustomize.config.k8s.io/v1alpha1\npatches: [{ path: role.yaml }]',
    'strict/role.yaml': ROLE,
  },
  'a patch of the labels of pods': {
    'prod/kustomization.yaml': 'patches: [{ path: labels.yaml }]',
    'prod/labels.yaml': `kind: Deployment
apiVersion: apps/v1
metadata: { name: manager, namespace: system }
spec: { template: { metadata: { labels: { app: other } } } }`,
  },
  'a patch that deletes an object': { 'prod/kustomization.yaml': inline(`${POLICY}\n$patch: delete`) },
  'a patch that deletes a field': {
    'prod/kustomization.yaml': inline(POLICY.replace('ingress: []', 'podSelector: { matchLabels: null }')),
  },
  'labels for a pod template without metadata': {
    'prod/kustomization.yaml': `labels: [{ pairs: { app: manager }, includeTemplates: true }]\n${inline('- { op: remove, path: /spec/template/metadata }', 'kind: Deployment')}`,
  },
  'a removed item': {
    'prod/kustomization.yaml': inline('- { op: remove, path: /rules/1 }', 'kind: Role, name: "lead.*"'),
  },
  'an added subject, by its name before the prefix': {
    'named/kustomization.yaml': 'namePrefix: my-\nnamespace: prod',
    'prod/kustomization.yaml': `resources: [../named]\n${inline('- { op: remove, path: /subjects/0 }\n- { op: add, path: /subjects/-, value: { kind: ServiceAccount, name: manager, namespace: system } }', 'kind: RoleBinding, name: leader')}`,
  },
  'a List of patches': {
    'prod/kustomization.yaml': inline(`apiVersion: v1\nkind: List\nitems:\n- ${ROLE.replaceAll('\n', '\n  ')}`),
  },
  'a patch that makes an object local': {
    'prod/kustomization.yaml': inline(
      '- { op: add, path: /metadata/annotations, value: { config.kubernetes.io/local-config: "true" } }',
      'kind: Role',
    ),
  },
  'a patch for an annotation that a base adds': {
    'named/kustomization.yaml': 'commonAnnotations: { team: a }',
    'prod/kustomization.yaml': `resources: [../named]\n${inline(ROLE, 'kind: R.le, annotationSelector: team=a')}`,
  },
  'a patch that deletes a moved account': {
    'named/kustomization.yaml': 'namespace: prod',
    'prod/kustomization.yaml': `resources: [../named]\n${inline(`${ROLE}\n$patch: delete`, 'kind: ServiceAccount')}`,
  },
  'a renaming that references do not follow': {
    'prod/kustomization.yaml': inline(
      '- { op: replace, path: /metadata/name, value: my-manager }',
      'kind: ServiceAccount, name: manager',
    ).replace('patches', 'patchesJson6902'),
  },
  'a patch that renames an account': {
    'prod/kustomization.yaml': inline(
      '- { op: replace, path: /metadata/name, value: my-manager }',
      'kind: ServiceAccount',
    ),
  },
}

/** Kustomizations take in the base, unless they say otherwise. */
const writeOverlays = (files: Record<string, string>): string =>
  write(
    Object.fromEntries(
      Object.entries(files).map(([name, text]) =>
        name.endsWith('kustomization.yaml') && !/^(?:resources|kind):/.test(text)
          ? [name, `resources: [../base]\n${text}\n`]
          : [name, text],
      ),
    ),
  )

describe('Answers about the files are those about what kustomize builds after', () => {
  for (const [title, files] of Object.entries(PATCHES)) {
    it(title, async () => {
      const project = writeOverlays(files)
      const built = [await renderText({ kustomize: 'prod' }, project)]
      for (const request of REQUESTS)
        assert.deepEqual(answers(textsIn(project), request), answers(built, request), request)
    })
  }
})

it('A question about the namespace of an overlay gets the answer of that overlay', async () => {
  const project = writeOverlays({
    'prod/kustomization.yaml': `namespace: prod\nnamePrefix: my-\n${inline(POLICY)}`,
    'system/kustomization.yaml': inline(ROLE),
  })
  for (const kustomize of ['prod', 'system']) {
    const built = [await renderText({ kustomize }, project)]
    for (const request of REQUESTS.filter(one => /\bprod[/: ]/.test(one) === (kustomize === 'prod')))
      assert.equal(answers(textsIn(project), request)[0]?.[0], answers(built, request)[0]?.[0], request)
  }
})

/** What kustomize does cannot be known, or overlays do different things. */
const OPEN: Record<string, Record<string, string>> = {
  'a resource of one overlay': {
    'prod/kustomization.yaml': 'namespace: system',
    'test/kustomization.yaml': 'resources: [../base, deny.yaml]\nnamespace: system',
    'test/deny.yaml': POLICY.replaceAll('manager', 'deny').replace('spec: {', 'spec: { podSelector: {}, '),
  },
  'a folder of one overlay that sets its namespace': {
    'prod/kustomization.yaml': '',
    'test/kustomization.yaml': 'resources: [../base, ../deny]',
    'deny/kustomization.yaml': 'resources: [deny.yaml]\nnamespace: system',
    'deny/deny.yaml': POLICY.replaceAll('manager', 'deny').replace('spec: {', 'spec: { podSelector: {}, '),
  },
  'a patch of one overlay': { 'prod/kustomization.yaml': inline(ROLE), 'test/kustomization.yaml': '' },
  'a replacement': {
    'prod/kustomization.yaml':
      'replacements: [{ source: { kind: ConfigMap }, targets: [{ select: { kind: Role }, fieldPaths: [rules.1.verbs.0] }] }]',
  },
  'a transformer': {
    'prod/kustomization.yaml': 'transformers: [move.yaml]',
    'prod/move.yaml':
      '{ apiVersion: builtin, kind: PatchTransformer, metadata: { name: a }, target: { kind: Role }, patch: "- { op: remove, path: /rules }" }',
  },
  'a replaced name of an account': {
    'prod/kustomization.yaml':
      'replacements: [{ source: { kind: ConfigMap }, targets: [{ select: { kind: ServiceAccount } }] }]',
  },
  'labels in further fields': {
    'prod/kustomization.yaml':
      'labels: [{ pairs: { app: b }, fields: [{ kind: Deployment, path: spec/template/metadata/labels }] }]',
  },
  'different labels': { 'prod/kustomization.yaml': 'commonLabels: { env: prod }', 'test/kustomization.yaml': '' },
}

describe('An answer about the files depends if the one about what kustomize builds differs because of', () => {
  for (const [title, files] of Object.entries(OPEN)) {
    it(title, async () => {
      const project = writeOverlays(files)
      const allowedIn = (texts: SourceText[], request: string) => answers(texts, request)[0]?.[0] ?? true
      const folders = ['prod', 'test'].filter(name => `${name}/kustomization.yaml` in files)
      const built = await Promise.all(folders.map(kustomize => renderText({ kustomize }, project)))
      let open = 0
      for (const request of REQUESTS) {
        const answer = allowedIn(textsIn(project), request)
        const right = built.map(text => allowedIn([text], request))
        if (answer === 'depends') open++
        else
          assert.deepEqual(
            right,
            right.map(() => answer),
            request,
          )
      }
      assert.notEqual(open, 0)
    })
  }
})

/** kustomize sorts labels, so their order can differ. */
const answers = (texts: SourceText[], request: string) =>
  explain(texts, request).map(({ outcome, verdict }) => [
    'allowed' in outcome && outcome.allowed,
    verdict.replace(/[\w./-]+=[\w.-]+(?:, ?[\w./-]+=[\w.-]+)+/g, labels => labels.split(/, ?/).sort().join()),
  ])

/** The folder of a project with the base and these files. */
function write(files: Record<string, string>): string {
  const project = mkdtempSync(join(folder, 'project-'))
  const all = { 'base/all.yaml': BASE, 'base/kustomization.yaml': 'resources: [all.yaml]\n', ...files }
  for (const [name, text] of Object.entries(all)) {
    mkdirSync(dirname(join(project, name)), { recursive: true })
    writeFileSync(join(project, name), text)
  }
  return project
}

const textsIn = (project: string): SourceText[] =>
  readdirSync(project, { recursive: true, encoding: 'utf8' })
    .filter(name => name.endsWith('.yaml'))
    .map(uri => ({ uri, text: readFileSync(join(project, uri), 'utf8') }))
