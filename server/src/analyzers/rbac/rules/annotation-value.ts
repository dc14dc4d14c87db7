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
    finds: 'A well-known annotation with a value that it does not support.',
    why: 'The API server accepts any text. The tool that reads the annotation ignores an unknown value or fails: a pod gets no cloud identity, a hook does not run, an option has no effect.',
    exceptions: [
      'Empty values, and values that a template, a tool or a user fills in, such as $(ROLE_ARN) or ACCOUNT_ID.',
    ],
    fixes: 'Changes it to the intended value, if that is clear: different case, or a Helm value used for Argo CD.',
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
