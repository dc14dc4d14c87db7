import type { ExplainOptions } from '../api/explanation.ts'
import type { Request } from '../api/request.ts'
import type { ExplainContext } from '../kinds/context.ts'
import type { PlacedExplanation } from '../kinds/explanation.ts'
import { kinds } from '../kinds/index.ts'
import type { Kind } from '../kinds/kind.ts'
import type { Steps } from '../kinds/steps.ts'
import type { Minor } from '../kubernetes/version.ts'
import { groupBy } from '../objects/group-by.ts'
import type { KubernetesObject } from '../objects/object.ts'
import { memoize, once } from '../yaml/memoize.ts'
import { versionsOf } from './options.ts'
import type { Recognised } from './recognised.ts'
import {
  appliedIn,
  type Contents,
  combineExplanations,
  contentsIn,
  dependingOn,
  targetNamespaces,
  WITH_BRANCHES,
  WITH_SOME_BRANCHES,
} from './target-namespaces.ts'
import { templateCases } from './template-cases.ts'
import { combineVariants, isDecision, unknownPart, type VariantAnswer } from './variants/differences.ts'
import { combineMounts, type VariantMounts } from './variants/mounts.ts'
import { subjectsOf } from './variants/subjects.ts'
import { openVariants, type Variant } from './variants/variants.ts'

type AnswerOptions = ExplainOptions & Pick<ExplainContext, 'isBrief'>
type Explainer = ReturnType<Kind['explain']>

/** Answers with paths in the objects, for callers that only need what the answer is. */
export function placedExplainerOf(
  contents: Contents,
  options: AnswerOptions,
  asked: readonly Kind[] = kinds,
): Explainer {
  const variants = openVariants(contents, options)
  const explainerIn = memoize((variant: Variant) =>
    variantExplainer({ ...variant.contents(), documents: contents.documents }, options),
  )

  function* decide(kind: Kind, request: Request): Steps<PlacedExplanation[]> {
    const subjects = subjectsOf(request)
    const all: VariantAnswer[] = []
    for (const variant of variants.about(subjects)) {
      const answers = yield* explainerIn(variant)(kind, request)
      all.push({ variant, answer: answers.find(isDecision) })
      yield
    }
    const missing = variants.missing(subjects)
    const combined = combineVariants(all, subjects, missing)
    const unknown = unknownPart([], missing)
    if (combined || !unknown) return combined ? [combined] : []
    // Nothing can be built, so the files are all that is known.
    return (yield* explainerIn(variants.asWritten)(kind, request))
      .filter(isDecision)
      .map(one => dependingOn(one, unknown))
  }

  function* mount(kind: Kind, request: Request): Steps<PlacedExplanation[]> {
    const subjects = subjectsOf(request)
    const all: VariantMounts[] = []
    for (const variant of variants.about(subjects)) {
      all.push({ variant, answers: yield* explainerIn(variant)(kind, request) })
      yield
    }
    return combineMounts(all, subjects, variants.missing(subjects))
  }

  return function* (request) {
    const found: PlacedExplanation[][] = []
    for (const kind of asked) {
      const decides = kind.id === ('verb' in request ? 'rbac' : 'network-policy')
      if (kind.id === 'csi-driver' && 'volume' in request) found.push(yield* mount(kind, request))
      else found.push(yield* decides ? decide(kind, request) : explainerIn(variants.together())(kind, request))
    }
    return found.flat().map(answer => completed(answer, contents.objects))
  }
}

/** Compares the answers for each namespace that the files may be applied to, with and without the branches of templates. */
function variantExplainer(contents: Contents, options: AnswerOptions) {
  const { kubernetesVersion, featureGates: gates = {}, bucketPermission, isBrief = false } = options
  const openEngines = (all: Contents) =>
    memoize((namespace: string) => {
      const { objects, cluster } = contentsIn(all, namespace)
      return memoize((kind: Kind) => {
        const own = objects.filter(found => found.kind === kind).map(({ object }) => object)
        return explainerByVersion(own, kubernetesVersion, (objects, version) =>
          kind.explain(objects, { gates, bucketPermission, isBrief, version, cluster }),
        )
      })
    })
  const enginesIn = openEngines(contents)
  const casesOf = memoize((kind: Kind) =>
    templateCases({ ...contents, objects: contents.objects.filter(found => found.kind === kind) }).map(build =>
      once(() => openEngines(build())),
    ),
  )
  return function* (kind: Kind, request: Request): Steps<PlacedExplanation[]> {
    const namespaces = options.namespace === undefined ? targetNamespaces(request, contents) : [options.namespace]
    const answers: (readonly PlacedExplanation[])[] = []
    for (const name of namespaces) {
      let own: readonly PlacedExplanation[] = yield* enginesIn(name)(kind)(request)
      for (const [i, engines] of (own.some(isDecision) ? casesOf(kind) : []).entries()) {
        const other = yield* engines()(name)(kind)(request)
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

/** The answer with the steps that objects of other kinds add to it. */
function completed(answer: PlacedExplanation, objects: readonly Recognised[]): PlacedExplanation {
  const added = once(() =>
    kinds.flatMap(kind => {
      const own = kind.completes ? objects.filter(found => found.kind === kind).map(({ object }) => object) : []
      return own.length > 0 ? (kind.completes?.(own, answer) ?? []) : []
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
    const found: PlacedExplanation[] = []
    for (const explainer of explainers) found.push(...(yield* explainer(request)))
    return found
  }
}
