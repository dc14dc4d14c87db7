import { findPatternMatches } from '../../helm/functions/pattern.ts'
import { attemptWithBudget, createRenderBudget, RenderError } from '../../helm/model/failure.ts'
import { type LabelOperator, parseLabelSelector } from '../../kubernetes/label-selector.ts'
import { type Labels, meetsRequirement } from '../../objects/selectors.ts'
import { createReader, type StructReader } from '../../objects/struct-reader.ts'
import { hasPlaceholder } from '../../yaml/placeholder.ts'
import type { Resource } from '../targets/resource.ts'
import { isNamespacedForKustomize } from './field-specs.ts'

/**
 * Checks whether a patch's target selects a resource (kustomize 5.7, api/resmap: Select). Returns undefined if a
 * pattern or selector cannot be evaluated.
 */
export function isPatchTarget(
  patchTarget: StructReader,
  { object, names }: Resource,
  { byAnyName = false } = {},
): boolean | undefined {
  if (matchesPattern(patchTarget.text('kind'), [object.kind ?? '']) === false) return false
  const [version = '', group = ''] = (object.apiVersion ?? '').split('/').reverse()
  // kustomize compares a target with the original and the current name, and not with those in between.
  const selectableNames = byAnyName ? names : [...names.slice(0, 1), ...names.slice(-1)]
  const metadata = createReader(object.root, []).struct('metadata')
  const fieldMatches = [
    matchesPattern(patchTarget.text('kind'), [object.kind ?? '']),
    matchesPattern(patchTarget.text('group'), [group]),
    matchesPattern(patchTarget.text('version'), [version]),
    matchesPattern(
      patchTarget.text('name'),
      selectableNames.map(id => id.name),
    ),
    matchesPattern(
      patchTarget.text('namespace'),
      selectableNames.map(id => (isNamespacedForKustomize(object) ? id.namespace || 'default' : '_non_namespaceable_')),
    ),
    matchesSelector(patchTarget.text('labelSelector'), metadata?.textMap('labels')),
    matchesSelector(patchTarget.text('annotationSelector'), metadata?.textMap('annotations')),
  ]
  if (fieldMatches.includes(false)) return false
  return fieldMatches.includes(undefined) ? undefined : true
}

/** Whether the regular expression of a patch target matches one of the texts as a whole; undefined if it is invalid. */
export function matchesPattern(pattern: string, texts: readonly string[]): boolean | undefined {
  if (pattern === '') return true
  if (/^[\w:-]+$/.test(pattern)) return texts.includes(pattern)
  if (hasPlaceholder(pattern)) return undefined
  const matches = attemptWithBudget(createRenderBudget(), () =>
    texts.some(text => !findPatternMatches(`^(?:${pattern})$`, text).next().done),
  )
  return matches instanceof RenderError ? undefined : matches
}

const OPERATORS: Partial<Record<LabelOperator, string>> = {
  '=': 'In',
  '==': 'In',
  in: 'In',
  '!=': 'NotIn',
  notin: 'NotIn',
  exists: 'Exists',
  '!': 'DoesNotExist',
}

/** Evaluates a selector such as "app=web,tier notin (db),!old". Returns undefined if it is invalid or unsupported. */
function matchesSelector(selector: string, pairs: Labels = new Map()): boolean | undefined {
  const requirements = parseLabelSelector(selector)
  if (!requirements?.every(({ operator }) => OPERATORS[operator])) return undefined
  return requirements.every(({ key, operator, values }) =>
    meetsRequirement(pairs, { key, operator: OPERATORS[operator] ?? '', values }),
  )
}
