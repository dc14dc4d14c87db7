import { type FieldError, invalidValueError, requiredError } from '../kubernetes/field-error.ts'
import { exampleGeneratedName, type NameRule } from '../kubernetes/name-rules.ts'
import { isAnnotationKey, isDns1123Label, isLabelKey, utf8Length } from '../kubernetes/names.ts'
import type { Minor } from '../kubernetes/version.ts'
import { atEntry, atKey, atValue } from '../yaml/path.ts'
import { hasPlaceholder } from '../yaml/placeholder.ts'
import type { ObjectMeta } from './object-meta.ts'
import { type OwnerFault, validateOwnerReferences } from './validate-owners.ts'
import { validateLabels } from './validate-selector.ts'

type ObjectMetaFault =
  | { fault: 'name-missing' }
  | { fault: 'name-invalid'; name: string; rule: NameRule }
  | { fault: 'prefix-invalid'; prefix: string; rule: NameRule }
  | { fault: 'namespace-invalid'; namespace: string }
  | { fault: 'label-key'; key: string }
  | { fault: 'label-value'; value: string }
  | { fault: 'annotation-key'; key: string }
  | { fault: 'annotations-too-long'; bytes: number }
  | { fault: 'finalizer-unqualified'; finalizer: string }
  | { fault: 'finalizers-contradict' }
  | { fault: 'uid-changed' }
  | OwnerFault

export type ObjectMetaError = FieldError & ObjectMetaFault

interface ObjectMetaRules {
  name: NameRule
  /** false for cluster-scoped objects, whose namespace the server clears. */
  namespaced: boolean
  version: Minor
  /** The metadata before the change. */
  old?: ObjectMeta
}

/** ValidateObjectMeta of pkg/apis/core/validation, and of apimachinery, pkg/api/validation/objectmeta.go. */
export function validateObjectMeta(meta: ObjectMeta, rules: ObjectMetaRules): ObjectMetaError[] {
  return [
    ...nameErrors(meta, rules.name),
    ...(rules.namespaced ? namespaceErrors(meta) : []),
    ...validateLabels(meta.labels, [...meta.path, 'labels'], 'metadata.labels'),
    ...annotationErrors(meta),
    ...validateOwnerReferences(meta, rules.version),
    ...finalizerErrors(meta),
    ...(rules.old ? uidErrors(meta, rules.old) : []),
  ]
}

/** Validates metadata.name and generateName. Values that a template fills in (placeholders) are not reported. */
function nameErrors(meta: ObjectMeta, rule: NameRule): ObjectMetaError[] {
  const { name, generateName: prefix, incomplete } = meta
  if (hasPlaceholder(prefix)) return []
  const prefixPlace = atValue([...meta.path, 'generateName'])
  const errors: ObjectMetaError[] = []
  if (prefix !== '' && !rule.isPrefix(prefix)) {
    errors.push({
      fault: 'prefix-invalid',
      prefix,
      rule,
      type: 'Invalid',
      path: 'metadata.generateName',
      at: prefixPlace,
    })
  }
  if (name === '' && prefix === '') {
    if (incomplete) return errors
    const error = requiredError('metadata.name', atEntry(meta.path), 'name or generateName is required')
    return [{ fault: 'name-missing', ...error }]
  }
  const effectiveName = name === '' ? exampleGeneratedName(prefix) : name
  if (hasPlaceholder(effectiveName) || rule.isName(effectiveName)) return errors
  const place = name === '' ? prefixPlace : atValue([...meta.path, 'name'])
  return [
    ...errors,
    { fault: 'name-invalid', name: effectiveName, rule, type: 'Invalid', path: 'metadata.name', at: place },
  ]
}

function namespaceErrors({ namespace, path }: ObjectMeta): ObjectMetaError[] {
  if (namespace === '' || hasPlaceholder(namespace) || isDns1123Label(namespace)) return []
  const at = atValue([...path, 'namespace'])
  return [{ fault: 'namespace-invalid', namespace, type: 'Invalid', path: 'metadata.namespace', at }]
}

/** The bytes of all keys and values. */
export const ANNOTATIONS_LIMIT = 256 * 1024

function annotationErrors({ annotations, path }: ObjectMeta): ObjectMetaError[] {
  const errors: ObjectMetaError[] = []
  let bytes = 0
  for (const [key, value] of annotations) {
    bytes += utf8Length(key) + utf8Length(value)
    if (isAnnotationKey(key)) continue
    const at = atKey([...path, 'annotations', key])
    errors.push({ fault: 'annotation-key', key, type: 'Invalid', path: 'metadata.annotations', at })
  }
  if (bytes > ANNOTATIONS_LIMIT) {
    const at = atKey([...path, 'annotations'])
    errors.push({ fault: 'annotations-too-long', bytes, type: 'TooLong', path: 'metadata.annotations', at })
  }
  return errors
}

const STANDARD_FINALIZERS = ['kubernetes', 'orphan', 'foregroundDeletion']

function finalizerErrors({ finalizers, path }: ObjectMeta): ObjectMetaError[] {
  const errors: ObjectMetaError[] = []
  for (const [i, finalizer] of finalizers.entries()) {
    if (hasPlaceholder(finalizer)) continue
    const at = atValue([...path, 'finalizers', i])
    const detail = 'name is neither a standard finalizer name nor is it fully qualified'
    if (!isLabelKey(finalizer)) {
      errors.push({ fault: 'finalizer-unqualified', finalizer, type: 'Invalid', path: 'metadata.finalizers', at })
    }
    if (!finalizer.includes('/') && !STANDARD_FINALIZERS.includes(finalizer)) {
      const error = invalidValueError(`metadata.finalizers[${i}]`, at, finalizer, detail)
      errors.push({ fault: 'finalizer-unqualified', finalizer, ...error })
    }
  }
  if (finalizers.includes('orphan') && finalizers.includes('foregroundDeletion')) {
    const at = atKey([...path, 'finalizers'])
    errors.push({ fault: 'finalizers-contradict', type: 'Invalid', path: 'metadata.finalizers', at })
  }
  return errors
}

/** Reports a changed uid, but only if both versions have a uid, because the server normally sets it. */
function uidErrors({ uid, path }: ObjectMeta, old: ObjectMeta): ObjectMetaError[] {
  if (uid === '' || old.uid === '' || uid === old.uid || hasPlaceholder(uid) || hasPlaceholder(old.uid)) return []
  const error = invalidValueError('metadata.uid', atValue([...path, 'uid']), uid, 'field is immutable')
  return [{ fault: 'uid-changed', ...error }]
}
