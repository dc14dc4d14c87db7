import type { Analyzer } from '../../analyzers/analyzer.ts'
import type { CheckContext } from '../../analyzers/context.ts'
import { mayContainSupportedObject } from '../../analyzers/find-analyzer.ts'
import type { Finding } from '../../analyzers/finding.ts'
import { analyzers } from '../../analyzers/index.ts'
import type { CheckOptions, Problem } from '../../api/problem.ts'
import type { Position, SourceText } from '../../api/text.ts'
import { memoize, once } from '../../base/memoize.ts'
import { flatMapTask, runSync, type Task } from '../../base/task.ts'
import { mayHoldWorkloads } from '../../cluster/pod-places.ts'
import type { Minor, VersionRange } from '../../kubernetes/version.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { rangeFinder } from '../../objects/ranges.ts'
import type { SourceDocument } from '../../objects/source-documents.ts'
import { textObject } from '../../objects/text-object.ts'
import { withSeverity } from '../../rules/severity.ts'
import { type FindDeployed, openAround } from '../../workspace/around.ts'
import { createBaseline, type FindOld } from '../../workspace/baseline.ts'
import { clusterPartIn } from '../../workspace/document-contents.ts'
import { readKustomizations } from '../../workspace/kustomize/kustomize-use.ts'
import { unlessOverwritten } from '../../workspace/kustomize/overwritten.ts'
import { formatMinors, minorsOf, versionsOf } from '../../workspace/options.ts'
import { withServerVersion } from '../../workspace/server-version.ts'
import {
  isForcedAuditPolicy,
  type ReadSettings,
  type SupportedObject,
  supportedObjects,
} from '../../workspace/supported-objects.ts'
import type { StreamDocument } from '../../yaml/document.ts'
import { parseFile } from '../../yaml/open-file.ts'
import { atValue } from '../../yaml/path.ts'
import { parseStream } from '../../yaml/stream.ts'
import { createRiskFinder } from '../fix/fix-safety.ts'
import { checkExpectations } from '../query/comments/expectations.ts'
import { withAssumedVersion } from './assumed-version.ts'
import { editedDocument, firstAccepted } from './first-accepted.ts'
import { firstOfEachRule } from './first-of-each-rule.ts'
import { missingSeparatorFindings } from './missing-separator.ts'
import { keepValidOptions, optionProblems } from './option-problems.ts'
import { type ChooseFixes, type LocatedFinding, toProblem } from './problems.ts'
import { suppressed } from './suppressed.ts'
import { notAMapping, syntaxFindings } from './syntax.ts'
import { withoutTemplateArtifacts } from './template-findings.ts'

export { type SupportedObject, supportedObjects } from '../../workspace/supported-objects.ts'

/** All problems in the files, in the order of the files. */
export function check(texts: readonly SourceText[], given: CheckOptions = {}): Problem[] {
  const options = keepValidOptions(given)
  const [first] = texts
  const findOld = createBaseline(options.baseline)
  const documents = texts.flatMap(({ uri, text }) => documentsOf(text, options).map(document => ({ uri, document })))
  const settings = { ...options, findKustomizeUse: runSync(readKustomizations(documents)) }
  const read = memoize(({ uri, document }: SourceDocument) => supportedObjects(uri, document, settings))
  const findDeployed = openAround(documents, settings, read)
  const all = once(() => documents.flatMap(read))
  const supported = (one: SourceDocument) => read(one).map(found => withServerVersion(found, all))
  return [
    ...(first ? optionProblems(first.uri, given).flatMap(problem => withSeverity(problem, options)) : []),
    ...documents.flatMap(one => checkDocument(one.uri, one.document, settings, findOld, findDeployed, supported(one))),
  ]
}

/**
 * With `as`, the first document is read literally, like kube-apiserver's file. The other documents are still checked.
 */
function documentsOf(text: string, { as }: CheckOptions): readonly StreamDocument[] {
  const { documents } = parseStream(text)
  return as ? [parseFile(text), ...documents.slice(1)] : documents
}

export type CheckSettings = CheckOptions & ReadSettings

/**
 * The problems of one document. Without `findDeployed` they only depend on it, so an unchanged document is not checked
 * again.
 */
export function* checkTask(
  uri: string,
  document: StreamDocument,
  options: CheckSettings,
  findOld: FindOld = createBaseline(options.baseline),
  findDeployed?: FindDeployed,
  supported: readonly SupportedObject[] = supportedObjects(uri, document, options),
): Task<Problem[]> {
  const { kept, remarks } = suppressed(
    document,
    yield* findIn(uri, document, supported, options, findOld, findDeployed),
  )
  const expectations = yield* checkExpectations(uri, document, supported, { ...options, deployed: findDeployed })
  // Severities are applied last: a comment for a disabled rule is still needed, and problems in comments also have a
  // rule.
  const inComments = [
    ...foundInText(uri, document, 'comment', remarks),
    ...expectations.flatMap(({ host, findings }) => foundIn(host, 'comment', findings)),
  ]
  const found = [...kept, ...inComments].flatMap(one =>
    withSeverity(one.finding, options).map(finding => (finding === one.finding ? one : { ...one, finding })),
  )
  const findRisks = createRiskFinder(document, options, () => problems)
  const accepted: ChooseFixes = fixes =>
    firstAccepted(fixes, ({ edits }) => checkDocument(uri, editedDocument(document, edits), options))
  const problems = yield* flatMapTask(firstOfEachRule(found), one => [
    toProblem(one, findRisks, one.finding.rule === 'yaml/syntax' ? accepted : fixes => fixes),
  ])
  return problems
}

/** `checkTask` without pauses. */
export const checkDocument = (...asked: Parameters<typeof checkTask>): Problem[] => runSync(checkTask(...asked))

/** The errors in a document after which its other objects are not checked. A List can have hundreds of thousands. */
const MAX_ERRORS = 1_000

const stoppedAt = ({ object, analyzer }: SupportedObject): LocatedFinding[] =>
  foundIn(object, analyzer.id, [
    {
      rule: 'yaml/too-many-errors',
      severity: 'error',
      message: `This and all later objects of this document are not checked: it already has more than ${MAX_ERRORS} errors.`,
      at: atValue(object.path),
    },
  ])

function* findIn(
  uri: string,
  document: StreamDocument,
  supported: readonly SupportedObject[],
  options: CheckSettings,
  findOld: FindOld,
  findDeployed: FindDeployed | undefined,
): Task<LocatedFinding[]> {
  const gates = options.featureGates ?? {}
  const host = supported.find(({ object }) => object.outerPath.length === 0)
  const unreadable = textFindings(document, options, host?.analyzer)
  const broken = host
    ? foundIn(host.object, host.analyzer.id, unreadable)
    : foundInText(uri, document, 'yaml', unreadable)
  // The object is then a mixture of several, so its problems would only follow from this one.
  if (unreadable.some(({ rule }) => rule === 'yaml/duplicate-key')) return broken
  const all = [...broken]
  const overwritten = options.findKustomizeUse?.(uri)?.overwritten
  let errors = 0
  for (const one of supported) {
    if (errors > MAX_ERRORS) return [...all, ...stoppedAt(one)]
    const { object, analyzer } = one
    const held = foundIn(object, analyzer.id, heldTextFindings(object))
    const found = acrossVersions(object, analyzer, versionsOf(options.kubernetesVersion, object), {
      gates,
      isVersionAssumed: (options.kubernetesVersion ?? object.clusterVersion) === undefined,
      bucketPermission: options.bucketPermission,
      old: findOld(object, analyzer),
      ...(findOld.other && { before: findOld.other }),
      ...(findDeployed && { deployed: () => findDeployed(analyzer) }),
    }).map(one => (overwritten?.size ? { ...one, finding: unlessOverwritten(one.finding, object, overwritten) } : one))
    all.push(...held, ...(object.document.problems.length > 0 ? endingBefore([...broken, ...held], found) : found))
    // A rule can be switched off, or not be an error in this project.
    errors += found.flatMap(({ finding }) => withSeverity(finding, options)).filter(isError).length
    yield
  }
  return [...all, ...(yield* workloadFindings(uri, document, options, findDeployed))]
}

/** The problems that are reported at the workloads of a document, such as a namespace without policies. */
function* workloadFindings(
  uri: string,
  document: StreamDocument,
  options: CheckSettings,
  findDeployed: FindDeployed | undefined,
): Task<LocatedFinding[]> {
  if (!mayHoldWorkloads(document.document.text)) return []
  const { to: version } = versionsOf(options.kubernetesVersion)
  return yield* flatMapTask(clusterPartIn(uri, document, options).workloads, workload =>
    analyzers.flatMap(analyzer => {
      // After a syntax error the content is partly guessed.
      const own = workload.object.document.problems.length > 0 ? [] : analyzer.checkWorkloadAlone?.(workload, version)
      const related = findDeployed && analyzer.checkWorkload?.(workload, findDeployed(analyzer), version)
      const findings = [...(own ?? []), ...(related ?? [])]
      return findings.length > 0 ? foundIn(workload.object, analyzer.id, findings) : []
    }),
  )
}

const isError = ({ severity }: Finding): boolean => severity === 'error'

/** Parts that contain or follow a syntax error may only seem wrong because of it. */
const endingBefore = (errors: readonly LocatedFinding[], found: readonly LocatedFinding[]): LocatedFinding[] =>
  found.filter(({ range: { end } }) => errors.every(({ range: { start } }) => isBefore(end, start)))

const isBefore = (a: Position, b: Position): boolean =>
  a.line < b.line || (a.line === b.line && a.character < b.character)

/** Problems of the text itself, except in documents without supported objects. */
function textFindings(place: StreamDocument, options: CheckOptions, analyzer: Analyzer | undefined): Finding[] {
  const hasSupported = analyzer !== undefined
  const forced = isForcedAuditPolicy(place, options)
  if (hasSupported || forced || (mentionsUs(place) && !isInComment(place))) {
    const findings = syntaxFindings(place.document)
    if (findings.length > 0) return findings
  }
  if (forced) return hasSupported ? [] : [notAMapping(place.document)]
  // kube-apiserver only reads the first document of an audit policy, so a separator would not help there.
  const mayHaveSeveral = hasSupported
    ? analyzer.id !== 'audit-policy'
    : mayContainSupportedObject(place.document.text, analyzers)
  return mayHaveSeveral ? missingSeparatorFindings(place.document) : []
}

/** Problems of a text that another object contains as a string. */
const heldTextFindings = ({ outerPath, document }: KubernetesObject): Finding[] =>
  outerPath.length > 0 ? syntaxFindings(document) : []

function foundIn(object: KubernetesObject, kind: string, findings: readonly Finding[]): LocatedFinding[] {
  const toRange = rangeFinder(object)
  return findings.map(finding => ({ object, kind, finding, range: toRange(finding.at), toRange, versions: undefined }))
}

/** The text cannot be read, but names a supported group with a version, and no kind that is unsupported. */
const mentionsUs = ({ document: { text } }: StreamDocument): boolean =>
  analyzers.some(
    ({ group, kinds: names }) =>
      text.replaceAll(`.${group}/`, '').includes(`${group}/v`) &&
      (names.some(name => text.includes(name)) || !text.includes('kind:')),
  )

/** A comment of Helm can contain "---", and then it starts and ends in different documents. */
const isInComment = ({ document: { text } }: StreamDocument): boolean =>
  text.includes('/*') ? /^\{\{\/\*\s*$/m.test(text) && !text.includes('*/') : /^\*\/\}\}/m.test(text)

/** For findings that are not about an object. */
function foundInText(
  uri: string,
  document: StreamDocument,
  kind: string,
  findings: readonly Finding[],
): LocatedFinding[] {
  if (findings.length === 0) return []
  return foundIn(textObject(uri, document), kind, findings)
}

/** Reports the problems of every version in the range, and names the versions if not all have them. */
function acrossVersions(
  object: KubernetesObject,
  analyzer: Analyzer,
  range: VersionRange,
  context: Omit<CheckContext, 'version'>,
): LocatedFinding[] {
  const minors = minorsOf(range)
  const findingsIn = (version: Minor) =>
    withoutTemplateArtifacts(analyzer.check(object, { version, ...context }), object, one =>
      analyzer.check(one, { ...context, version, deployed: undefined }),
    )
  const [only] = minors
  if (minors.length === 1 && only !== undefined) {
    const findings = findingsIn(only)
    return foundIn(
      object,
      analyzer.id,
      context.isVersionAssumed
        ? withAssumedVersion(findings, version => analyzer.check(object, { ...context, version }))
        : findings,
    )
  }
  const merged = new Map<string, { finding: Finding; minors: Minor[] }>()
  for (const version of minors) {
    for (const finding of findingsIn(version)) {
      const key = JSON.stringify([finding.rule, finding.at, finding.apiServer?.path, finding.message])
      const known = merged.get(key)
      if (known) known.minors.push(version)
      else merged.set(key, { finding, minors: [version] })
    }
  }
  const found = [...merged.values()]
  return foundIn(
    object,
    analyzer.id,
    found.map(({ finding }) => finding),
  ).map((one, i) => {
    const { minors: some = minors } = found[i] ?? {}
    return some.length < minors.length ? { ...one, versions: formatMinors(some) } : one
  })
}
