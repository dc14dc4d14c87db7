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
    why:
      'If the policies have no rule for a client, its connections time out. Whichrule finds the Services that a workload calls by looking for addresses in its env, command, args and ConfigMaps. An address is a URL, a host with a port, or a name that contains ".svc".\n\n' +
      'An egress rule can also show that a connection is needed. Suppose that the policy of "web" allows egress to the pods of "db", which have a Service and listen on the allowed port. The connection is reported if "db" is isolated and has no ingress rule at all.\n\n' +
      'Each cause is reported once, at the policy that lacks a rule. The problem links to the addresses or egress rules that show the need for the connection.',
    exceptions: [
      'The address is a bare host name, such as DB_HOST=db, or is in a comment line or an HTML page.',
      'The destination itself, or a workload that is allowed to connect, has the same setting. The setting may then come from shared configuration that the blocked workload does not use.',
      'A policy allows the opposite direction between the two workloads, by their labels. For example, an API has the URL of its frontend as an allowed CORS origin, but never connects to the frontend.',
      'An ipBlock may allow the connection, or one of the workloads uses hostNetwork.',
      'The result may depend on something that Whichrule cannot evaluate, such as an unrendered template, a patch, a remote chart or a Calico policy.',
      'No NetworkPolicy isolates the pods, and only another kind of policy blocks the connection.',
      'The workload is not deployed together with the policy, for example because it belongs to another overlay.',
      'Another warning already reports the wrong selector or port that blocks the connection.',
      'The address is only blocked by a policy that has no rules and that its Helm chart disables by default. Users who enable such a policy are expected to add their own rules.',
      'Only an egress rule suggests that the client needs the connection, and that rule also allows an ipBlock or other reachable pods. Such a rule may match the blocked pods by accident.',
    ],
    fixes:
      'The quick fix adds the rule that the command "whichrule allow" proposes. The rule goes into the reported policy if that policy selects no other workload, and otherwise into a new policy. If both the client\'s egress and the destination\'s ingress are blocked, you may need a second fix for the other side. The fix is not applied automatically.',
    bad: example(DENY_INGRESS),
    good: example(ALLOW_CLIENT),
  },
  checks: [configuredAddress, closedDestination],
})
