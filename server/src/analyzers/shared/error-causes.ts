import type { ErrorCause } from '../../api/request.ts'
import type { Minor } from '../../kubernetes/version.ts'
import { findWrittenPlace, type KubernetesObject } from '../../objects/object.ts'
import { rangeOfPlace } from '../../objects/ranges.ts'
import type { ObjectError } from '../../request/model/request-files.ts'
import type { Analyzer } from '../contract/analyzer.ts'

/** Finds the causes of a pasted error in an object, at the lines of its file, patch or template. */
export function locateErrorCauses(
  { object, analyzer }: { object: KubernetesObject; analyzer: Analyzer },
  error: ObjectError,
  version: Minor,
): ErrorCause[] {
  return (analyzer.questions.findErrorCauses?.(object, error, version) ?? []).map(({ at, message }) => {
    const written = findWrittenPlace(object, at)
    return { uri: written.object.uri, range: rangeOfPlace(written.object, written.at), message }
  })
}
