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
    why: 'kube-apiserver accepts a token that was requested without an audience. The driver, and anyone who finds the token in a log, can then use all permissions of the pod\'s service account. If the driver needs the token for another system, such as Vault, set "audience" to the value that this system expects.',
    exceptions: [
      'The entry in tokenRequests has no "audience", but contains an unrendered template expression that may add that key.',
    ],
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
