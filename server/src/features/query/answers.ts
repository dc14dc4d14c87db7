import type { Analyzer } from '../../analyzers/analyzer.ts'
import type { ExplainContext } from '../../analyzers/context.ts'
import type { ExplanationDraft } from '../../analyzers/explanation.ts'
import { analyzers } from '../../analyzers/index.ts'
import type { ExplainOptions } from '../../api/explanation.ts'
import type { Request } from '../../api/request.ts'
import { groupBy } from '../../base/group-by.ts'
import { memoize, once } from '../../base/memoize.ts'
import { mapTask, onceTask, type Task, withCostShare } from '../../base/task.ts'
import type { Minor } from '../../kubernetes/version.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { versionsOf } from '../../workspace/options.ts'
import { combineVariants, isDecision, unknownPart } from '../../workspace/scenarios/differences.ts'
import { combineMounts, type VariantMounts } from '../../workspace/scenarios/mounts.ts'
import { subjectsOf } from '../../workspace/scenarios/subjects.ts'
import {
  appliedIn,
  type Contents,
  combineExplanations,
  contentsIn,
  dependingOn,
  targetNamespaces,
  WITH_BRANCHES,
  WITH_SOME_BRANCHES,
} from '../../workspace/scenarios/target-namespaces.ts'
import { MAX_CASES, templateCases } from '../../workspace/scenarios/template-cases.ts'
import { createVariants, type Variant, type Variants } from '../../workspace/scenarios/variants.ts'
import type { SupportedObject } from '../../workspace/supported-objects.ts'
import { sizeOf } from '../../yaml/size.ts'

type AnswerOptions = ExplainOptions & Pick<ExplainContext, 'isBrief'>
type OnKeep = (contents: Contents) => void
type Explainer = ReturnType<Analyzer['explain']>

/** Further variants add to the cost of a request, or thousands of overlays would multiply the work without a limit. */
const FREE_VARIANTS = 10
const COST_OF_ASKING = 40

/** The number of objects that the engines for all variants and namespaces keep between requests. */
const MAX_KEPT = 300_000

/** Answers with paths in the objects, for callers that only need what the answer is. */
export function createDraftExplainer(
  contents: Contents,
  options: AnswerOptions,
  asked: readonly Analyzer[] = analyzers,
): Explainer {
  let kept = 0
  const open = () =>
    createExplainer(contents, options, asked, ({ objects, cluster }) => {
      kept += objects.length + cluster.workloads.length + cluster.services.length
    })
  let explain = open()
  return request => {
    if (kept > MAX_KEPT) [explain, kept] = [open(), 0]
    return explain(request)
  }
}

function createExplainer(
  contents: Contents,
  options: AnswerOptions,
  asked: readonly Analyzer[],
  onKeep: OnKeep,
): Explainer {
  const readVariants = onceTask(() => createVariants(contents, options))
  const explainerIn = memoize((variant: Variant) =>
    variantExplainer({ ...variant.contents(), documents: contents.documents }, options, onKeep),
  )

  /** Costs as much as the average variant, so that a project with some overlays can have as many expectations. */
  function* askEach(variants: Variants, analyzer: Analyzer, request: Request): Task<VariantMounts[]> {
    const all = yield* variants.about(subjectsOf(request))
    const share = 1 / Math.min(all.length, FREE_VARIANTS)
    return yield* mapTask(all, function* (variant) {
      yield COST_OF_ASKING * share
      return { variant, answers: yield* withCostShare(explainerIn(variant)(analyzer, request), share) }
    })
  }

  function* decide(variants: Variants, analyzer: Analyzer, request: Request): Task<ExplanationDraft[]> {
    const subjects = subjectsOf(request)
    const each = yield* askEach(variants, analyzer, request)
    const all = each.map(({ variant, answers }) => ({ variant, answer: answers.find(isDecision) }))
    const missing = variants.missing(subjects)
    const combined = combineVariants(all, subjects, missing)
    const unknown = unknownPart([], missing)
    if (combined || !unknown) return combined ? [combined] : []
    // Nothing can be built, so the files are all that is known.
    return (yield* explainerIn(variants.asWritten)(analyzer, request))
      .filter(isDecision)
      .map(one => dependingOn(one, unknown))
  }

  function* mount(variants: Variants, analyzer: Analyzer, request: Request): Task<ExplanationDraft[]> {
    const subjects = subjectsOf(request)
    return combineMounts(yield* askEach(variants, analyzer, request), subjects, variants.missing(subjects))
  }

  return function* (request) {
    const variants = yield* readVariants()
    const found: ExplanationDraft[][] = []
    for (const analyzer of asked) {
      const decides = analyzer.id === ('verb' in request ? 'rbac' : 'network-policy')
      if (analyzer.id === 'csi-driver' && 'volume' in request) found.push(yield* mount(variants, analyzer, request))
      else
        found.push(
          yield* decides ? decide(variants, analyzer, request) : explainerIn(variants.together())(analyzer, request),
        )
    }
    return found.flat().map(answer => completed(answer, contents.objects))
  }
}

/** Compares the answers for each namespace that the files may be applied to, with and without the branches of templates. */
function variantExplainer(contents: Contents, options: AnswerOptions, onKeep: OnKeep) {
  const { kubernetesVersion, featureGates: gates = {}, bucketPermission, isBrief = false } = options
  let opened = 0
  const createEngines = (all: Contents) =>
    memoize((namespace: string) => {
      onKeep(all)
      const { objects, cluster } = contentsIn(all, namespace)
      return memoize((analyzer: Analyzer) => {
        const own = objects.filter(found => found.analyzer === analyzer).map(({ object }) => object)
        const explain = explainerByVersion(own, kubernetesVersion, (objects, version) =>
          analyzer.explain(objects, { gates, bucketPermission, isBrief, version, cluster }),
        )
        // Reading the objects once is not the cost of a request, but each further namespace and case reads them again.
        let cost = opened++ === 0 ? 0 : costOfReading(all)
        return function* (request: Request) {
          yield cost
          cost = 0
          return yield* explain(request)
        }
      })
    })
  const enginesIn = createEngines(contents)
  const casesOf = memoize((analyzer: Analyzer) =>
    templateCases({ ...contents, objects: contents.objects.filter(found => found.analyzer === analyzer) }).map(build =>
      once(() => createEngines(build())),
    ),
  )
  return function* (analyzer: Analyzer, request: Request): Task<ExplanationDraft[]> {
    const namespaces = options.namespace === undefined ? targetNamespaces(request, contents) : [options.namespace]
    const answers: (readonly ExplanationDraft[])[] = []
    for (const name of namespaces) {
      let own: readonly ExplanationDraft[] = yield* enginesIn(name)(analyzer)(request)
      for (const [i, engines] of (own.some(isDecision) ? casesOf(analyzer) : []).entries()) {
        if (i === MAX_CASES) {
          // More roles only allow more, so all branches and none decide. A further policy can also deny.
          own = own.map(one => (one.kind === 'network-policy' ? dependingOn(one, WITH_BRANCHES) : one))
          break
        }
        const other = yield* engines()(name)(analyzer)(request)
        const combined =
          i === 0
            ? combineExplanations([own, other], [WITH_BRANCHES])
            : combineExplanations([other, own], [WITH_SOME_BRANCHES])
        if (!combined.some(one => isDecision(one) && one.outcome.allowed === 'depends')) continue
        own = combined
        break
      }
      answers.push(own)
    }
    return [...combineExplanations(answers, namespaces.map(appliedIn))]
  }
}

const costOfReading = ({ objects, cluster }: Contents): number =>
  objects.reduce(
    (sum, { object }) => sum + 20 + sizeOf(object.root) / 4,
    20 * (cluster.workloads.length + cluster.services.length),
  )

/** The answer with the steps that objects of other kinds add to it. */
function completed(answer: ExplanationDraft, objects: readonly SupportedObject[]): ExplanationDraft {
  const added = once(() =>
    analyzers.flatMap(analyzer => {
      const own = analyzer.completes
        ? objects.filter(found => found.analyzer === analyzer).map(({ object }) => object)
        : []
      return own.length > 0 ? (analyzer.completes?.(own, answer) ?? []) : []
    }),
  )
  return { ...answer, trace: () => [...answer.trace(), ...added()] }
}

/** Policies for different clusters can be in one folder, and each answers by the version of its own. */
function explainerByVersion(
  objects: readonly KubernetesObject[],
  kubernetesVersion: string | undefined,
  open: (objects: readonly KubernetesObject[], version: Minor) => Explainer,
): Explainer {
  const versionOf = (object?: KubernetesObject): Minor => versionsOf(kubernetesVersion, object).to
  const groups = groupBy(objects, versionOf)
  if (groups.size < 2) return open(objects, versionOf(objects[0]))
  const explainers = Array.from(groups, ([version, own]) => open(own, version))
  return function* (request) {
    const found: ExplanationDraft[] = []
    for (const explainer of explainers) found.push(...(yield* explainer(request)))
    return found
  }
}
