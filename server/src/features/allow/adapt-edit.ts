/** Adapts a candidate edit to the way in which its objects are installed, which an analyzer does not know. */

import type { CandidateEdit, NewObjects, ObjectEdit } from '../../analyzers/contract/candidate-edit.ts'
import { failsInRealTool } from '../../cluster/gap.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { createReader } from '../../objects/struct-reader.ts'
import type { Target } from '../../workspace/targets/target.ts'
import type { Json } from '../../yaml/change.ts'

export function adaptCandidateEdit(candidateEdit: CandidateEdit, targets: readonly Target[]): CandidateEdit {
  const labels = listLabelsOfFailingBuilds(targets)
  const edits = candidateEdit.edits
    .map(edit => ('values' in edit ? withHookAnnotations(edit) : edit))
    .map(edit => (labels.size > 0 ? withoutLabels(edit, labels) : edit))
  return { ...candidateEdit, edits }
}

const HELM_HOOK = 'helm.sh/hook'
const HELM_WEIGHT = 'helm.sh/hook-weight'
const ARGO_HOOK = 'argocd.argoproj.io/hook'
const ARGO_WAVE = 'argocd.argoproj.io/sync-wave'

const readAnnotations = ({ root }: KubernetesObject): ReadonlyMap<string, string> =>
  createReader(root, []).struct('metadata')?.textMap('annotations') ?? new Map()

/** An early sync wave counts. A test does not, because it runs when all plain objects exist. */
function isHook(object: KubernetesObject): boolean {
  const annotations = readAnnotations(object)
  return (
    annotations.has(ARGO_HOOK) ||
    Number(annotations.get(ARGO_WAVE)) < 0 ||
    /pre-|post-/.test(annotations.get(HELM_HOOK) ?? '')
  )
}

const runsEarly = (object: KubernetesObject): boolean => {
  const annotations = readAnnotations(object)
  return annotations.get(ARGO_HOOK)?.includes('PreSync') || (annotations.get(HELM_HOOK) ?? '').includes('pre-')
}

/** Whether an edit changes a plain role for an account that is a hook, and so runs before that role is applied. */
export function isTooLateForHook(
  { edits, correction }: CandidateEdit,
  alternatives: readonly CandidateEdit[],
): boolean {
  const neighbors = alternatives.flatMap(({ edits }) => edits.flatMap(edit => ('near' in edit ? edit.near : [])))
  const isEarlyAccount = neighbors.some(object => object.kind === 'ServiceAccount' && runsEarly(object))
  return isEarlyAccount && !correction && edits.some(edit => 'object' in edit && !runsEarly(edit.object))
}

const isHookAnnotation = (key: string): boolean =>
  key.startsWith(HELM_HOOK) || key.startsWith(ARGO_HOOK) || key === ARGO_WAVE

/**
 * A hook can run before the plain objects exist, so the new objects for a hook must be hooks too. Helm orders hooks of
 * the same weight by name, so they get a lower weight than the pods that need them.
 */
function withHookAnnotations(edit: NewObjects): NewObjects {
  const { near, values } = edit
  const account = near.find(({ kind }) => kind === 'ServiceAccount')
  const model = account ?? (near.every(isHook) ? near[0] : undefined)
  if (!model || !isHook(model)) return edit
  const annotations = Object.fromEntries([...readAnnotations(model)].filter(([key]) => isHookAnnotation(key)))
  const weightOf = (object: KubernetesObject) => Number(readAnnotations(object).get(HELM_WEIGHT)) || 0
  const runners = near.filter(object => isHook(object) && ['Job', 'Pod'].includes(object.kind ?? ''))
  const weight = Math.min(weightOf(model), ...runners.map(runner => weightOf(runner) - 1))
  if (HELM_HOOK in annotations && weight !== weightOf(model)) annotations[HELM_WEIGHT] = String(weight)
  return {
    ...edit,
    values: values.map(value => {
      const { annotations: ownAnnotations }: { name: string; annotations?: object } = value.metadata
      return { ...value, metadata: { ...value.metadata, annotations: { ...ownAnnotations, ...annotations } } }
    }),
  }
}

/** The files of a kustomization that does not build may be applied as they are, and their pods then lack its labels. */
const listLabelsOfFailingBuilds = (targets: readonly Target[]): ReadonlySet<string> =>
  new Set(
    targets
      .filter(({ source, gaps }) => source === 'kustomization' && gaps.some(gap => failsInRealTool(gap, gaps)))
      .flatMap(({ resources }) => resources.flatMap(({ labels }) => labels.flatMap(({ added }) => added)))
      .map(pair => pair.join('=')),
  )

function withoutLabels(edit: ObjectEdit, labels: ReadonlySet<string>): ObjectEdit {
  const drop = <Value extends Json>(value: Value) => dropLabels(value, labels) as Value
  if ('values' in edit) return { ...edit, values: edit.values.map(drop) }
  return {
    ...edit,
    changes: edit.changes.map(change => (change.op === 'append' ? { ...change, value: drop(change.value) } : change)),
  }
}

/** A selector keeps its labels if it has no others, because an empty one selects every pod. */
function dropLabels(value: Json, labels: ReadonlySet<string>, key = ''): Json {
  if (Array.isArray(value)) return value.map(item => dropLabels(item, labels))
  if (typeof value !== 'object' || value === null) return value
  const entries = Object.entries(value)
  const kept = key === 'matchLabels' ? entries.filter(pair => !labels.has(pair.join('='))) : entries
  return Object.fromEntries(
    (kept.length > 0 ? kept : entries).map(([name, child]) => [name, dropLabels(child, labels, name)]),
  )
}
