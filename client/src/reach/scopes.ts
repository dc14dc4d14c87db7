import type { WorkloadsResult } from '../../../server/src/lsp/protocol.ts'

/** The command that shows another scope, with the URI of the file and the scope. */
export const FOCUS = 'whichrule.focusReach'

/** The scope of the diagram: everything, a namespace, or one workload, which wins if both are given. */
export interface DiagramScope {
  namespace?: string
  workload?: string
}

/**
 * Lists the scopes that the diagram can show: everything, each namespace and each workload. A workload's label only has
 * its kind if the name is ambiguous.
 */
export function listDiagramScopeChoices({
  namespaces,
  workloads,
}: WorkloadsResult): { label: string; scope: DiagramScope }[] {
  const workloadsByName = Map.groupBy(workloads, withoutKind)
  return [
    { label: 'All workloads', scope: {} },
    ...namespaces.map(namespace => ({ label: `Namespace ${namespace}`, scope: { namespace } })),
    ...[...workloadsByName].flatMap(([name, sameNameWorkloads]) =>
      sameNameWorkloads.map(workload => ({
        label: sameNameWorkloads.length > 1 ? workload : name,
        scope: { workload },
      })),
    ),
  ]
}

/** "shop/Deployment/web" is shown as "shop/web", and "Deployment/web" as "web". */
const withoutKind = (workload: string): string => workload.replace(/[^/]+\/([^/]*)$/, '$1')

/** For the panel's title: "shop", "shop/web". */
export const formatDiagramScope = ({ namespace, workload }: DiagramScope): string | undefined =>
  workload === undefined ? namespace : withoutKind(workload)
