/** The IAM roles of EKS, and the named grants of other clouds, in the editor. */
import assert from 'node:assert/strict'
import { test } from 'vitest'
import { renderHolders } from '../../client/src/permissions/page.ts'
import type { TraceStep } from '../../server/src/api/explanation.ts'
import type { FieldChoice, HoldersResult } from '../../server/src/lsp/protocol.ts'
import { openChart } from './chart.ts'

const arnOf = (role: string) => `arn:aws:iam::111122223333:role/${role}`

const BINDING = `apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: crane-crew, namespace: dock}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects: [{apiGroup: rbac.authorization.k8s.io, kind: Group, name: crane-crew}]
`

const ENTRIES = `resource "aws_eks_access_entry" "pilots" {
  cluster_name  = "harbor"
  principal_arn = "${arnOf('pilots')}"
}

resource "aws_eks_access_policy_association" "pilots" {
  cluster_name  = "harbor"
  principal_arn = "${arnOf('pilots')}"
  policy_arn    = "arn:aws:eks::aws:cluster-access-policy/AmazonEKSEditPolicy"
  access_scope {
    type = "cluster"
  }
}

resource "aws_eks_access_entry" "loaders" {
  cluster_name      = "harbor"
  principal_arn     = "${arnOf('loaders')}"
  kubernetes_groups = ["crane-crew"]
}
`

const AWS_AUTH = `apiVersion: v1
kind: ConfigMap
metadata: {name: aws-auth, namespace: kube-system}
data:
  mapRoles: |
    - rolearn: ${arnOf('deck-nodes')}
      username: system:node:{{EC2PrivateDNSName}}
      groups: [system:bootstrappers, system:nodes]
    - rolearn: ${arnOf('captains')}
      username: captain
      groups: [bridge, system:masters]
    - rolearn: ${arnOf('clerks')}
      username: clerk
      groups: [crane-crew]
`

const GKE = `resource "google_project_iam_member" "visitors" {
  project = "harbor-prod"
  role    = "roles/container.admin"
  member  = "group:visitors@example.com"
}
`

const EKS = { 'rbac.yaml': BINDING, 'main.tf': ENTRIES, 'aws-auth.yaml': AWS_AUTH }

const flatten = (steps: readonly TraceStep[]): TraceStep[] =>
  steps.flatMap(step => [step, ...flatten(step.steps ?? [])])

test('The field Who offers the principals, except the roles of nodes', async () => {
  const { ask, current, explain } = await openChart(EKS)
  await current('rbac.yaml')
  const params = { request: 'list pods -n dock --as kim', kind: 'rbac', document: 0, field: 'who' }
  const choices = await ask<FieldChoice[]>('whichrule/fieldChoices', 'rbac.yaml', params)
  const requests = choices.map(({ request }) => request).filter(request => request.includes('arn:'))
  assert.deepEqual(
    requests.map(request => /arn:[^\s'"]+/.exec(request)?.[0]).sort(),
    ['captains', 'clerks', 'loaders', 'pilots'].map(arnOf),
  )
  for (const request of requests) assert.equal((await explain('rbac.yaml', request)).allowed, true, request)
})

test.each([
  ['pilots', 'its policy association', /^main\.tf:6$/m],
  ['loaders', 'the entry that has the bound group', /^main\.tf:1[5-8]$/m],
  ['clerks', 'the item of aws-auth that has the bound group', /^aws-auth\.yaml:1[2-4]$/m],
])('The tree for the role %s links to %s', async (role, _, place) => {
  const { explain, placeOf } = await openChart(EKS)
  const { allowed, trace } = await explain('rbac.yaml', `list pods -n dock --as ${arnOf(role)}`)
  assert.equal(allowed, true)
  assert.match(flatten(trace).map(placeOf).join('\n'), place)
})

test.each([
  ['LF', '\n'],
  ['CRLF', '\r\n'],
])('The tree links to system:masters inside the text of aws-auth, with %s line ends', async (_, lineEnd) => {
  const { explain, placeOf } = await openChart({ ...EKS, 'aws-auth.yaml': AWS_AUTH.replaceAll('\n', lineEnd) })
  const [step] = (await explain('rbac.yaml', `get nodes --as ${arnOf('captains')}`)).trace
  assert.ok(step)
  assert.equal(placeOf(step), 'aws-auth.yaml:11')
  const { start, end } = step.range
  assert.equal(AWS_AUTH.split('\n')[start.line]?.slice(start.character, end.character), 'system:masters')
})

test('aws-auth and Terraform files get no diagnostics, but a binding next to them does', async () => {
  const files = {
    'aws-auth.yaml': AWS_AUTH,
    'invalid/aws-auth.yaml': AWS_AUTH.replace('system:masters]', 'system:masters'),
    'main.tf': ENTRIES,
    'unknown/main.tf': ENTRIES.replace('EditPolicy', 'LighthousePolicy').replace('crane-crew', 'system:masters'),
    'gke/main.tf': GKE,
  }
  const { problems } = await openChart({ ...files, 'rbac.yaml': BINDING.replace('kind: Group', 'kind: Gruop') })
  for (const path of Object.keys(files)) assert.deepEqual(await problems(path), [], path)
  assert.match((await problems('rbac.yaml')).join(), /^5 /)
})

test.each(['get secrets -n dock', 'become cluster-admin'])(
  'The page for "%s" only says "No one" without a named grant',
  async request => {
    async function renderPage(terraform: string): Promise<string> {
      const { ask } = await openChart({ 'rbac.yaml': BINDING, 'main.tf': terraform })
      return renderHolders(await ask<HoldersResult>('whichrule/holders', 'rbac.yaml', { request }))
    }
    const page = await renderPage(GKE)
    assert.doesNotMatch(page, /no one/i)
    assert.match(page, /group:visitors@example\.com through roles\/container\.admin/)
    assert.match(await renderPage(GKE.replace('container.admin', 'storage.admin')), /No one, according to/)
  },
)
