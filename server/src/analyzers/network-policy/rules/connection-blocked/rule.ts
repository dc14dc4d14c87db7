import { joinDocuments } from '../../../access-lists/examples.ts'
import { defineRule } from '../../../contract/rule.ts'
import type { PolicyContext } from '../../analysis/policy-context.ts'
import { networkPolicyExample, WEB_DEPLOYMENT, webServiceExample } from '../example.ts'
import closedDestination from './closed-destination.ts'
import configuredAddress from './configured-address.ts'

const CLIENT = `apiVersion: v1
kind: Pod
metadata:
  name: crawler
  namespace: shop
  labels:
    app: crawler
spec:
  containers:
    - name: crawler
      image: crawler
      env:
        - name: WEB_URL
          value: http://web/products
`

const DENY_INGRESS = `podSelector:
  matchLabels:
    app: web
policyTypes: [Ingress]`

const ALLOW_CLIENT = `${DENY_INGRESS}
ingress:
  - from:
      - podSelector:
          matchLabels:
            app: crawler
    ports:
      - port: 8080`

const example = (spec: string): string =>
  joinDocuments(networkPolicyExample(spec), CLIENT, WEB_DEPLOYMENT, webServiceExample())

export default defineRule<PolicyContext>()({
  id: 'netpol/connection-blocked',
  severity: 'warning',
  docs: {
    finds: 'A blocked connection that a workload is configured to make.',
    why: 'A client that a policy forgets only gets timeouts. Its settings show what it needs: a URL, a host with a port, or a name with ".svc" in env, command, args, or a ConfigMap that it reads. An egress rule shows the same if it names pods that have a Service and its port, but no ingress rule at all. Each cause is reported once, at the policy that lacks the rule, with links to the settings or egress rules.',
    exceptions: [
      'Bare host names, lines of comments, and a setting that the destination or an allowed workload also has, because it may come from a common block. An address of pods that a policy allows by label to connect in the opposite direction, because it is usually an allowed origin. Results that an ipBlock, hostNetwork, a source that was not read or a policy of another engine can change, pods that no NetworkPolicy isolates, and workloads of other targets. Denials that a warning about a selector or a port explains. Settings that are only denied by a policy without rules that its chart disables by default. Egress rules for or to a whole namespace, and those of which a part works.',
    ],
    fixes:
      'Adds the rule that whichrule allow proposes: to this policy if it selects no other workload, or else in a new policy. If both ends deny the connection, the other end may need a second fix. Not applied automatically.',
    bad: example(DENY_INGRESS),
    good: example(ALLOW_CLIENT),
  },
  checks: [configuredAddress, closedDestination],
})
