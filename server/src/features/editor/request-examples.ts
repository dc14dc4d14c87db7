import { SCHEMA_ONLY } from '../../analyzers/editing.ts'
import type { ApiRequest, Request } from '../../api/request.ts'
import { DISPLAY_LIMITS } from '../../base/limits.ts'
import { flatMapTask, runSync, type Task } from '../../base/task.ts'
import { requestTitle } from '../../request/format-request.ts'
import { EXAMPLES } from '../../request/problem.ts'
import { requestLine } from '../../request/request-line.ts'
import { contextOf, type FeatureOptions } from '../../workspace/feature-options.ts'
import type { SupportedObject } from '../../workspace/supported-objects.ts'

/** Example requests: first those that these objects decide about, then one of each supported form. */
export const requestExamplesOf = (objects: readonly SupportedObject[], options?: FeatureOptions): string[] =>
  runSync(requestExamplesTask(objects, options))

export function* requestExamplesTask(
  objects: readonly SupportedObject[],
  options: FeatureOptions = {},
): Task<string[]> {
  const own = yield* flatMapTask(objects.slice(0, DISPLAY_LIMITS.names), ({ object, analyzer }) =>
    analyzer.editing.examples(object, contextOf(options, analyzer, object)),
  )
  const forms = objects.length > 0 ? objects.flatMap(({ analyzer }) => analyzer.editing.forms) : SCHEMA_ONLY.forms
  return [...new Set([...own.map(lineOf), ...forms.map(form => EXAMPLES[form])])]
}

const lineOf = (request: Request): string =>
  'verb' in request ? requestLine(withoutVersion(request)) : requestTitle(request)

/** Short lines name no API version, and audit rules do not check it. */
const withoutVersion = ({ apiVersion: _, ...request }: ApiRequest): ApiRequest => request
