/**
 * Substitutes a Kustomization's "postBuild" variables as Flux 2.7 does (pkg/kustomize/kustomize_varsub.go and
 * pkg/envsubst).
 */

import { INPUT_LIMITS } from '../../base/limits.ts'
import { createScalarNode } from '../../objects/changed-tree.ts'
import { createKubernetesObject, type PatchedValue } from '../../objects/object.ts'
import { createReader, structAt } from '../../objects/struct-reader.ts'
import { replaceScalars } from '../../yaml/edit/replace-scalars.ts'
import { parseDocument } from '../../yaml/parse/parse-document.ts'
import { hasPlaceholder, PLACEHOLDER } from '../../yaml/placeholder.ts'
import { resolvePlainScalar } from '../../yaml/resolve.ts'
import type { Node, ScalarNode } from '../../yaml/tree.ts'
import { deployerKindOf } from '../files/deployers.ts'
import { type Resource, withAssumptions, withRoot } from '../targets/resource.ts'

export interface Variables {
  values: ReadonlyMap<string, string>
  /**
   * True if all variables are known, so that a missing variable is unset. Otherwise a missing variable is unknown, and
   * its default is assumed.
   */
  isComplete: boolean
}

/**
 * Applies the shell-style modifier of "${name…}" to the variable's value: ":-default", "^^", ",,", ":offset:length" or
 * "/old/new". Modifiers with patterns are unsupported and yield a placeholder.
 */
function expand(value: string, modifier: string): string {
  const [, fallback] = DEFAULT.exec(modifier) ?? []
  if (modifier === '' || fallback !== undefined) return value || (fallback ?? '')
  if (hasPlaceholder(value)) return PLACEHOLDER
  if (modifier === '^^' || modifier === ',,') return modifier === '^^' ? value.toUpperCase() : value.toLowerCase()
  const [, start, length] = /^:(\d+)(?::(\d+))?$/.exec(modifier) ?? []
  if (start !== undefined) return value.slice(Number(start)).slice(0, Number(length ?? value.length))
  const [, everyMatch, searchText, replacement = ''] = /^\/(\/?)([^/\\#%]+)\/([^/\\]*)$/.exec(modifier) ?? []
  if (searchText === undefined || value.length * replacement.length > INPUT_LIMITS.substitutedLength) return PLACEHOLDER
  return everyMatch ? value.replaceAll(searchText, () => replacement) : value.replace(searchText, () => replacement)
}

/** Matches "$$" or "${name…}". A default can contain nested variables. */
const VARIABLE = /\$\$|\$\{([A-Za-z_]\w*)((?:[^{}]|\{[^{}]*\}){0,1000})\}/g

/** The state of the substitution in one object. */
interface Usage {
  /** The remaining budget for substituted text, in characters. */
  length: number
  /** The unknown variables whose defaults were taken. */
  defaulted: Set<string>
}

const DEFAULT = /^:?[-=](.*)$/s

/**
 * Replaces each "${name}" as Flux does, and "$$" with "$". An unset variable becomes its default, or else a
 * placeholder: since kustomize-controller 1.9, Flux refuses it, and before that it was empty. `usage.length` is the remaining character budget.
 */
function substituteText(text: string, variables: Variables | undefined, usage: Usage): string {
  return text.replace(VARIABLE, (_, name: string | undefined, modifier: string) => {
    if (name === undefined) return '$'
    const knownValue = variables?.values.get(name) ?? (variables?.isComplete && DEFAULT.test(modifier) ? '' : undefined)
    const takesDefault = variables !== undefined && knownValue === undefined && DEFAULT.test(modifier)
    if (takesDefault) usage.defaulted.add(name)
    const value = knownValue ?? (takesDefault ? '' : PLACEHOLDER)
    const result = expand(value, substituteText(modifier, variables, usage))
    usage.length -= result.length
    return usage.length < 0 ? PLACEHOLDER : result
  })
}

/**
 * Replaces variables inside another variable's value with placeholders, as in `team: ${team}`. They remain if no parent
 * Kustomization substituted them.
 */
export const maskNestedVariables = (value: string): string =>
  value.replace(VARIABLE, (text, name: string | undefined) => (name === undefined ? text : PLACEHOLDER))

/**
 * Parses substituted text into a node. Flux serializes the object before substituting, and only quotes where needed, so
 * even a quoted "${port}" becomes a number.
 */
function toNode(text: string, old: ScalarNode): Node {
  const isQuoted = /^[\s!"#%&'*,>@[\]`{|}]|: | #|\n|[\s:]$/.test(old.text)
  if (isQuoted || hasPlaceholder(text)) return createScalarNode(text, old)
  const { root, problems } = /^["'[{]/.test(text) ? parseDocument(text) : { root: undefined, problems: [] }
  if (!root || problems.length > 0) return { ...createScalarNode(text, old), value: resolvePlainScalar(text.trim()) }
  return { ...root, start: old.start, end: old.end }
}

const SUBSTITUTE_ANNOTATION = 'kustomize.toolkit.fluxcd.io/substitute'

/**
 * Substitutes variables in one resource. If `variables` is undefined, Flux would substitute nothing, but each "${name}"
 * becomes a placeholder as in other files. A parent Kustomization outside these files, or a script, may still supply
 * the values.
 */
export function substituteVariables(resource: Resource, variables: Variables | undefined): Resource {
  const { object } = resource
  const variablePrefix = variables ? '$' : '${'
  if (!canHaveVariables(resource, variablePrefix)) return resource
  // The variables in an application are for the objects that it applies, and are substituted there.
  if (!variables && (object.rendered || deployerKindOf(object))) return resource
  const substitutedValues: PatchedValue[] = []
  const usage: Usage = { length: INPUT_LIMITS.substitutedLength, defaulted: new Set() }
  let areAllValuesKnown = true
  const root = replaceScalars(object.root, (scalar, pathOf) => {
    if (!scalar.text.includes(variablePrefix)) return scalar
    const text = substituteText(scalar.text, variables, usage)
    if (text === scalar.text) return scalar
    areAllValuesKnown &&= !hasPlaceholder(text)
    // The value counts as patched, so that no fix overwrites the variable.
    if (!hasPlaceholder(text)) substitutedValues.push({ path: pathOf(), object, at: [...object.path, ...pathOf()] })
    return toNode(text, scalar)
  })
  const patches = substitutedValues.length > 0 ? [...(object.patches ?? []), ...substitutedValues] : undefined
  const defaults = Array.from(usage.defaulted, name => `the default of the variable ${name}`)
  const substitutedResource = withAssumptions(withRoot(resource, root, patches), defaults)
  if (areAllValuesKnown || object.rendered || deployerKindOf(object)) return substitutedResource
  // Restore the document with placeholders, so that rules treat the object as incomplete.
  return {
    ...substitutedResource,
    object: createKubernetesObject({ ...substitutedResource.object, document: object.outer }),
  }
}

/**
 * Checks cheaply whether a resource may need substitution, and returns true when in doubt. CRDs and objects that opt
 * out are skipped.
 */
function canHaveVariables({ object, labels }: Resource, mark: string): boolean {
  const isAsWritten = object.root === object.document.root
  const hasMark = object.document.text.includes(mark) || labels.some(({ added }) => added.join().includes(mark))
  if ((isAsWritten && !hasMark) || object.kind === 'CustomResourceDefinition') return false
  const metadata = structAt(createReader(object.root, []), 'metadata')
  return !['labels', 'annotations'].some(key => structAt(metadata, key).text(SUBSTITUTE_ANNOTATION) === 'disabled')
}
