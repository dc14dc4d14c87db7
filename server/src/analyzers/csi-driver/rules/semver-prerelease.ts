import { withPrereleases } from '../../../kubernetes/helm-prerelease.ts'
import { atEntry } from '../../../yaml/path.ts'
import { findTemplateParts } from '../../../yaml/template/find-parts.ts'
import { defineRule } from '../../contract/rule.ts'
import { quoteIfNeeded } from '../../shared/quoting.ts'
import type { DriverRuleContext } from '../analysis/driver-context.ts'
import { exampleDriver, TOKEN_SPEC } from './example.ts'

const FIELD = '  serviceAccountTokenInSecrets: true\n'

const guarded = (constraint: string): string =>
  exampleDriver(
    TOKEN_SPEC.replace(
      FIELD,
      `  {{- if and .Values.tokensInSecrets (semverCompare "${constraint}" .Capabilities.KubeVersion.Version) }}\n${FIELD}  {{- end }}\n`,
    ),
  )

export default defineRule<DriverRuleContext>()({
  id: 'csi/semver-prerelease',
  severity: 'warning',
  docs: {
    finds: "A chart's Kubernetes version check that never passes on managed clusters such as GKE and EKS.",
    why: 'GKE and EKS report versions such as v1.35.2-gke.1000 and v1.35.0-eks-1a2b3c. Helm treats a version with such a suffix as a pre-release, and the constraint ">=1.35.0" matches no pre-release. On these clusters, Helm therefore silently leaves out the block that depends on the check. The constraint ">=1.35.0-0" also matches pre-releases.',
    exceptions: [
      'The constraint already has a pre-release suffix, such as "-0".',
      'The compared version is neither .Capabilities.KubeVersion nor a variable that the same file sets from it.',
    ],
    fixes: 'The quick fix adds "-0" to the versions in the constraint.',
    bad: guarded('>=1.35.0'),
    good: guarded('>=1.35.0-0'),
  },
  messages: {
    prerelease:
      'This block is silently left out on GKE and EKS: {constraint} is false for versions such as v1.35.2-gke.1000. Use "{suggestion}".',
  },
  check({ object }, { report }) {
    const { document, path } = object
    if (!document.template) return
    const variables = new Set<string>()
    for (const { start, end } of findTemplateParts(document.text)) {
      const part = document.text.slice(start, end)
      if (!part.includes('.KubeVersion') && !part.match(VARIABLE)?.some(name => variables.has(name))) continue
      const assigned = ASSIGNMENT.exec(part)?.[1]
      if (assigned !== undefined) variables.add(assigned)
      for (const { 0: match, 1: constraint = '', index } of part.matchAll(CONSTRAINT)) {
        const suggestion = withPrereleases(constraint)
        if (suggestion === undefined) continue
        const at = start + index + match.length - constraint.length
        const span = { start: at, end: at + constraint.length }
        const fix = {
          title: `Change to "${suggestion}"`,
          preferred: true,
          changes: [],
          edits: [{ span, newText: suggestion }],
        }
        report(
          'prerelease',
          { ...atEntry(path), span },
          { constraint: quoteIfNeeded(constraint), suggestion },
          { fixes: [fix] },
        )
      }
    }
  },
})

const VARIABLE = /\$\w+/g

/** Charts often assign the Kubernetes version to a variable first. */
const ASSIGNMENT = /^\{\{-?\s*(\$\w+)\s*:?=/

/** Captures the quoted constraint after semverCompare. */
const CONSTRAINT = /semverCompare\s+["`]([^"`\n]{1,100})/g
