/**
 * Computes everything that a target allows, using `permissions` and `reach`. It avoids `diff` to stay independent of
 * how `allow` verifies its edits.
 */
import { runSync } from '../../../server/src/base/task.ts'
import { loadAllTargets } from '../../../server/src/features/query/targets.ts'
import { openWorkspace, type Reach, type TargetDefinition, type Workspace } from '../../../server/src/index.ts'
import type { KubernetesObject } from '../../../server/src/objects/object.ts'
import { createReader } from '../../../server/src/objects/struct-reader.ts'
import { fileOfText, wholeFile } from '../../../server/src/workspace/files/source-file.ts'
import { createSnapshot } from '../../../server/src/workspace/snapshot/snapshot.ts'
import { readObjectName } from '../../../server/src/workspace/targets/resource.ts'
import type { MappingNode } from '../../../server/src/yaml/tree.ts'
import { type Files, sourcesOf } from '../diff/project.ts'

/** Each fact is a line: "alice in shop: get apps/deployments web", or "shop/web -> shop/db TCP 80". */
export function meaningOf(files: Files, target: TargetDefinition | undefined, ports: readonly number[]) {
  const settings = { targets: target && [target] }
  const whole = sourcesOf(files).map(one => wholeFile(fileOfText(one)))
  const objects = runSync(loadAllTargets(createSnapshot(whole, settings), {})).flatMap(one =>
    one.resources.map(({ object }) => object),
  )
  const probes = target ? null : probesFor(objects)
  const workspace = openWorkspace(sourcesOf({ ...files, 'probes.yaml': probes }), settings)
  const subjects = objects.flatMap(({ root }) =>
    createReader(root, [])
      .items('subjects')
      .map(({ node }) => createReader(node as MappingNode, [])),
  )
  const names = new Set(
    subjects.map(one =>
      one.text('kind') === 'ServiceAccount'
        ? `system:serviceaccount:${one.text('namespace')}:${one.text('name')}`
        : one.text('name'),
    ),
  )
  return {
    workspace,
    facts: new Set([
      ...[...names].flatMap(one => permissionsOf(one, workspace)),
      ...connectionsOf(workspace.reach(), ports),
    ]),
    /** With what kube-apiserver does not let anyone change. */
    objects: objects.map(object => {
      const reader = createReader(object.root, [])
      const selector = reader.struct('spec')?.struct('selector')?.textMap('matchLabels') ?? []
      return JSON.stringify([
        object.kind,
        readObjectName(object),
        reader.struct('roleRef')?.text('name'),
        [...selector],
      ])
    }),
  }
}

/** In each namespace: a pod without labels, and one with those of each workload of another namespace. */
function probesFor(objects: readonly KubernetesObject[]): string {
  const namespaces = new Set(['elsewhere', ...objects.flatMap(one => readObjectName(one).namespace || [])])
  const pods = [...namespaces].flatMap(namespace => {
    const labelsIn = (all: readonly KubernetesObject[]) =>
      all.map(({ root }) => {
        const labels = createReader(root, []).struct('spec')?.struct('template')?.struct('metadata')?.textMap('labels')
        return JSON.stringify(Object.fromEntries(labels ?? []))
      })
    const own = labelsIn(objects.filter(one => readObjectName(one).namespace === namespace))
    const foreign = labelsIn(objects).flatMap(one => (one === '{}' || own.includes(one) ? [] : JSON.parse(one)))
    return [{}, ...foreign].map((labels, i) => ({ name: `probe-${i}`, namespace, labels }))
  })
  return pods.map(metadata => `---\n${JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata })}\n`).join('')
}

const permissionsOf = (name: string, workspace: Workspace): string[] =>
  workspace
    .permissions({ user: name, groups: [name] })
    .permissions.flatMap(({ namespace, ...rule }) => permissionFacts(name, namespace ?? '', rule))

type Rule = Partial<
  Record<'verbs' | 'apiGroups' | 'resources' | 'resourceNames' | 'nonResourceURLs', readonly string[]>
>

export function permissionFacts(subject: string, namespace: string, rule: Rule): string[] {
  const { verbs = [], apiGroups = [], resources = [], resourceNames = [], nonResourceURLs = [] } = rule
  const names = resourceNames.length > 0 ? resourceNames : ['']
  const named = apiGroups.flatMap(group => resources.flatMap(one => names.map(name => `${group}/${one} ${name}`)))
  return [...named, ...nonResourceURLs].flatMap(requestTarget =>
    verbs.map(verb => `${subject} in ${namespace}: ${verb} ${requestTarget}`),
  )
}

/** It includes addresses, and the pods that no file shows. */
function connectionsOf({ ends, matrix, verdicts }: Reach, ports: readonly number[]): string[] {
  const factsOf = (from: string, to: string, verdict = -1) =>
    (verdicts[verdict]?.ports ?? []).flatMap(({ protocol, first, last }) =>
      ports.flatMap(port => (first <= port && port <= last ? `${from} -> ${to} ${protocol} ${port}` : [])),
    )
  return ends.flatMap((end, i) => [
    ...ends.flatMap((to, j) => (to === end ? [] : factsOf(end.title, to.title, matrix[i]?.[j]))),
    ...(end.type === 'workload'
      ? [
          ...end.outside.from.flatMap(one => one.ranges.flatMap(range => factsOf(range, end.title, one.verdict))),
          ...end.outside.to.flatMap(one => one.ranges.flatMap(range => factsOf(end.title, range, one.verdict))),
        ]
      : []),
  ])
}
