import { truncate } from '../../base/wording.ts'
import { ANNOTATIONS_LIMIT, type ObjectMetaError } from '../../objects/validate-object-meta.ts'
import type { FixPlan } from '../../yaml/change.ts'
import type { Finding } from '../contract/finding.ts'
import { rejectionFinding, replaceValueFix } from './rejection.ts'
import { invalidLabelMessage, suggestValidLabel } from './selector-rejections.ts'

const REJECTS = 'kube-apiserver rejects the object'

/** The message for an error in the metadata of an object. `kind` is the kind as shown in messages. */
export const objectMetaFinding = (error: ObjectMetaError, kind: string): Finding =>
  rejectionFinding(error, messageOf(error, kind), fixesFor(error))

function messageOf(error: ObjectMetaError, kind: string): string {
  switch (error.fault) {
    case 'name-missing':
      return `${REJECTS}: it has no name. Add metadata.name.`
    case 'name-invalid':
      return `${REJECTS}: "${truncate(error.name, 40)}" is not a valid ${kind} name. Use ${error.rule.words}.`
    case 'prefix-invalid':
      return `${REJECTS}: a ${kind} name cannot start with "${truncate(error.prefix, 40)}". Use ${error.rule.words}.`
    case 'namespace-invalid':
      return `${REJECTS}: "${truncate(error.namespace, 40)}" is not a valid namespace. Use at most 63 lowercase letters, digits and "-".`
    case 'label-key':
    case 'label-value':
      return invalidLabelMessage(error)
    case 'annotation-key':
      return `${REJECTS}: "${truncate(error.key, 40)}" is not a valid annotation key. Use letters, digits, "-", "_" and ".", with an optional domain and "/" in front.`
    case 'annotations-too-long':
      return `${REJECTS}: the annotations have ${error.bytes} bytes, and at most ${ANNOTATIONS_LIMIT} are allowed.`
    case 'finalizer-unqualified':
      return `${REJECTS}: "${truncate(error.finalizer, 40)}" is not a valid finalizer. Use a domain, "/" and a name.`
    case 'finalizers-contradict':
      return `${REJECTS}: the finalizers orphan and foregroundDeletion cannot be combined. Remove one of them.`
    case 'owner-field-missing':
      return `${REJECTS}: the owner has no ${error.field}. Usually the cluster sets owners, not a file.`
    case 'owner-version-invalid':
      return `${REJECTS}: "${truncate(error.apiVersion, 40)}" is not an API version. Use a group, "/" and a version, or "v1".`
    case 'owner-is-event':
      return `${REJECTS}: an Event cannot be an owner.`
    case 'two-controllers':
      return `${REJECTS}: only one owner can be the controller, and this is the second one.`
    case 'uid-changed':
      return `${REJECTS}: uid is immutable. Remove it.`
  }
}

/** An uppercase name may be a placeholder that a script replaces, so its fix is not applied automatically. */
const renameFix = (error: ObjectMetaError, name: string, corrected: string): FixPlan =>
  replaceValueFix(error, corrected, !/[A-Z]{2}/.test(name))

function fixesFor(error: ObjectMetaError): FixPlan[] {
  switch (error.fault) {
    case 'name-invalid': {
      const corrected = error.rule.correct(error.name)
      return corrected === undefined || error.at.path.at(-1) !== 'name' ? [] : [renameFix(error, error.name, corrected)]
    }
    case 'namespace-invalid': {
      const corrected = error.namespace.toLowerCase()
      return corrected === error.namespace || !/^[a-z0-9-]+$/.test(corrected)
        ? []
        : [renameFix(error, error.namespace, corrected)]
    }
    case 'label-value':
      return suggestValidLabel(error.value).map(value => replaceValueFix(error, value, false))
    case 'uid-changed':
      return [{ title: 'Remove the uid', preferred: true, changes: [{ op: 'remove', path: error.at.path }] }]
    default:
      return []
  }
}
