import { SCHEMA_ONLY } from '../../analyzers/editing.ts'
import type { ApiRequest, Request } from '../../api/request.ts'
import { finish, flatMapInSteps, type Steps } from '../../base/task.ts'
import { requestTitle } from '../../request/format-request.ts'
import { EXAMPLES } from '../../request/problem.ts'
import { requestLine } from '../../request/request-line.ts'
import { contextOf, type FeatureOptions } from '../../workspace/feature-options.ts'
import type { Recognised } from '../check/diagnostics.ts'

/** The number of objects that are asked for examples. A file can contain thousands. */
const MOST_OBJECTS = 5

/** Example requests: first those that these objects decide about, then one of each supported form. */
export const requestExamplesOf = (objects: readonly Recognised[], options?: FeatureOptions): string[] =>
  finish(requestExamplesInSteps(objects, options))

export function* requestExamplesInSteps(objects: readonly Recognised[], options: FeatureOptions = {}): Steps<string[]> {
  const own = yield* flatMapInSteps(objects.slice(0, MOST_OBJECTS), ({ object, kind }) =>
    kind.editing.examples(object, contextOf(options, kind, object)),
  )
  const forms = objects.length > 0 ? objects.flatMap(({ kind }) => kind.editing.forms) : SCHEMA_ONLY.forms
  return [...new Set([...own.map(lineOf), ...forms.map(form => EXAMPLES[form])])]
}

const lineOf = (request: Request): string =>
  'verb' in request ? requestLine(withoutVersion(request)) : requestTitle(request)

/** Short lines name no API version, and audit rules do not check it. */
const withoutVersion = ({ apiVersion: _, ...request }: ApiRequest): ApiRequest => request
