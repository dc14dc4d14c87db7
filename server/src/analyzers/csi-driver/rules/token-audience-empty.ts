import { atEntry, atValue } from '../../../yaml/path.ts'
import { defineRule } from '../../contract/rule.ts'
import type { DriverRuleContext } from '../analysis/driver-context.ts'
import { exampleDriver, TOKEN_SPEC } from './example.ts'

export default defineRule<DriverRuleContext>()({
  id: 'csi/token-audience-empty',
  preset: 'security',
  severity: 'warning',
  docs: {
    finds: 'A token request without an audience, which makes the token valid for the API server.',
    why: "With such a token, the driver and anyone who finds it in a log can do everything in the cluster that the pod's service account can do. If the driver uses the token for another system, it only needs a token for that system.",
    exceptions: ['Requests that a template may complete.'],
    bad: exampleDriver(TOKEN_SPEC.replace('vault', '""')),
    good: exampleDriver(TOKEN_SPEC),
  },
  messages: {
    empty:
      "The driver can act as the pod's service account in the cluster: this token is for the API server. If it is for another system, set that as the audience.",
    missing:
      "The driver can act as the pod's service account in the cluster: without an audience, the token is for the API server. If it is for another system, set the audience.",
  },
  check({ driver }, { report }) {
    for (const { audience, path, incomplete } of driver.tokenRequests) {
      if (audience === '') report('empty', atValue([...path, 'audience']))
      else if (audience === undefined && !incomplete) report('missing', atEntry(path))
    }
  },
})
