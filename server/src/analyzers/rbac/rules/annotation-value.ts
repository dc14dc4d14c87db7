import { atValue } from '../../../yaml/path.ts'
import { hasPlaceholderInCapitals } from '../../../yaml/template/script-placeholder.ts'
import { defineRule } from '../../contract/rule.ts'
import { quoteValue } from '../../shared/quoting.ts'
import { listRbacAnnotations } from '../analysis/annotations/annotations-of.ts'
import { findKnownAnnotation } from '../analysis/annotations/table.ts'
import { findAnnotationValueProblem } from '../analysis/annotations/value-problem.ts'
import type { RbacContext } from '../analysis/rbac-context.ts'
import { accountExample } from './annotation-examples.ts'

export default defineRule<RbacContext>()({
  id: 'rbac/annotation-value',
  severity: 'warning',
  docs: {
    finds: 'A well-known annotation with an invalid value.',
    why: 'kube-apiserver accepts any text as the value of an annotation. The tool that reads the annotation then ignores an invalid value, or fails. For example, a pod gets no cloud identity, or a Helm hook does not run.',
    exceptions: [
      'The value is empty.',
      'The value has a template expression or a placeholder, such as $(ROLE_ARN) or ACCOUNT_ID.',
    ],
    fixes:
      'The quick fix writes the intended value if that value is clear. For example, it corrects the letter case, or replaces a Helm term with the equivalent term of Argo CD.',
    bad: accountExample('eks.amazonaws.com/role-arn: uploads'),
    good: accountExample('eks.amazonaws.com/role-arn: arn:aws:iam::123456789012:role/uploads'),
  },
  messages: {
    found: 'The value {odd} is not valid for {key}. Use {takes}{why}.',
  },
  check({ model }, { report }) {
    for (const { key, value, path } of listRbacAnnotations(model)) {
      const known = findKnownAnnotation(key)
      const problem = known?.value && !known.label ? findAnnotationValueProblem(value, known.value) : undefined
      if (!problem || value === '' || hasPlaceholderInCapitals(problem.odd ?? value)) continue
      const { better, takes, odd = value, why } = problem
      const changes = [{ op: 'set' as const, path, value: better ?? '' }]
      const fixes = better === undefined ? [] : [{ title: `Change to ${quoteValue(better)}`, preferred: true, changes }]
      report(
        'found',
        atValue(path),
        { key, odd: quoteValue(odd), takes, why: why === undefined ? '' : ` (${why})` },
        { fixes },
      )
    }
  },
})
