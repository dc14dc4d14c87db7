import type { WorkloadsResult } from '../../../server/src/lsp/protocol.ts'

/** The scope of the diagram: everything, a namespace, or one workload. */
export interface DiagramScope {
  namespace?: string
  workload?: string
}

/** A row of the list, as data. */
export interface ScopeChoice {
  label: string
  description?: string
  scope: DiagramScope
}

export interface ScopeGroup {
  heading: string
  choices: ScopeChoice[]
}

/** The workload at the cursor first; then everything, the namespaces and the workloads. */
export function scopeGroups({ namespaces, workloads, here }: WorkloadsResult): ScopeGroup[] {
  const others = <T>(all: readonly T[], own: T | undefined): T[] => all.filter(one => one !== own)
  return [
    {
      heading: 'here',
      choices: [
        ...(here.workload === undefined ? [] : [workloadChoice(here.workload)]),
        ...(here.namespace === undefined ? [] : [namespaceChoice(here.namespace)]),
      ],
    },
    { heading: 'everything', choices: [{ label: 'All namespaces', scope: {} }] },
    { heading: 'namespaces', choices: others(namespaces, here.namespace).map(namespaceChoice) },
    { heading: 'workloads', choices: others(workloads, here.workload).map(workloadChoice) },
  ].filter(({ choices }) => choices.length > 0)
}

const namespaceChoice = (namespace: string): ScopeChoice => ({
  label: namespace,
  description: 'namespace',
  scope: { namespace },
})

/** "shop/Deployment/web" is shown as "shop/web", and "Deployment/web" as "web", with its kind next to it. */
function workloadChoice(workload: string): ScopeChoice {
  const parts = workload.split('/')
  const [kind = ''] = parts.splice(-2, 1)
  return { label: parts.join('/'), description: kind, scope: { workload } }
}

/** For the panel's title: "shop", "shop/web". */
export function scopeTitle({ namespace, workload }: DiagramScope): string | undefined {
  return workload === undefined ? namespace : workloadChoice(workload).label
}
