/** The cases in which two commands do not agree yet. A test fails once the difference is gone, so that its entry gets deleted. */

import assert from 'node:assert/strict'

const CHART_FOLLOWS_REQUEST =
  'explain installs a chart in the namespace of the request, and the list assumes another one'
const GAP_IN_OTHER_NAMESPACE = "only explain doubts an unread source outside of the subject's namespace"
const FILES_IN_KUBE_SYSTEM = 'only explain doubts whether files without a namespace are in kube-system'

const KNOWN_DIFFERENCES = {
  permissions: {
    'allow/already-allowed/role-beside-two-overlays':
      'only explain doubts an overlay without the folder that has its role',
    'allow/charts/role-that-another-chart-binds':
      'only explain has a row for a chart without the chart that has its role',
    'allow/other-builds/overlay-has-an-unknown-patch': GAP_IN_OTHER_NAMESPACE,
    'allow/other-builds/overlay-was-already-broken': GAP_IN_OTHER_NAMESPACE,
    'check/baseline-namesakes/folder-as-baseline':
      'only explain has a row for a copy of a binding that lacks the group',
    'check/failing-builds/patch-that-kustomize-rejects': GAP_IN_OTHER_NAMESPACE,
    'diff/argo-cd/argo-path-inside-a-chart': CHART_FOLLOWS_REQUEST,
    'diff/chart-templates/binding-rendered-outside-default-namespace': CHART_FOLLOWS_REQUEST,
    'diff/flux/flux-path-inside-a-chart': CHART_FOLLOWS_REQUEST,
    'diff/test-data/invalid-fixture': 'explain reads test data if nothing else has the account',
    'explain/admin-paths/named-account-next-to-an-unread-chart': GAP_IN_OTHER_NAMESPACE,
    'explain/failing-builds/replace-after-the-last-item': GAP_IN_OTHER_NAMESPACE,
    'explain/kubectl-commands/other-destination': 'the list says "in one namespace", and explain doubts which one',
    'explain/outside-files/guard-overlay-beside-a-configured-target':
      'the list is about the configured target, and says so',
    'explain/outside-files/other-environment-names-its-files-differently':
      'only explain has a row for a copy of the account without any binding',
    'permissions/admin-paths/shown-steps-come-first': GAP_IN_OTHER_NAMESPACE,
    'permissions/holders/binding-expects-a-second-release': CHART_FOLLOWS_REQUEST,
    'permissions/holders/guard-bound-account-is-defined': CHART_FOLLOWS_REQUEST,
  },
  reach: {
    'allow/network-policy/one-policy-for-each-rule': FILES_IN_KUBE_SYSTEM,
    'allow/network-policy/policy-for-dns-keeps-its-purpose': FILES_IN_KUBE_SYSTEM,
    'check/expectations/overlay-defines-what-a-chart-selects': CHART_FOLLOWS_REQUEST,
    'explain/chart-releases/other-end-is-only-searched-where-mentioned': 'only explain leaves a chart unsearched',
    'explain/guessed-namespaces/n-moves-a-chart-with-a-namesake': CHART_FOLLOWS_REQUEST,
  },
  diff: {
    'diff/explained-dangers/moved-alternative-manifest':
      'a moved copy of a workload gets a row without the policy of its old folder',
    'diff/hidden-lines/chart-is-copied': 'the chart that is no longer installed gets a row',
  },
} satisfies Record<string, Record<string, string>>

export function assertAgreement(command: keyof typeof KNOWN_DIFFERENCES, id: string, violations: readonly string[]) {
  if (id in KNOWN_DIFFERENCES[command]) assert.notDeepEqual(violations, [], 'This known difference is gone.')
  else assert.deepEqual(violations, [])
}
