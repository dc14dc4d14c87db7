import { joinDocuments } from '../../../access-lists/examples.ts'
import { defineRule } from '../../../contract/rule.ts'
import type { PolicyContext } from '../../analysis/policy-context.ts'
import { WEB_DEPLOYMENT, webPortPolicyExample, webServiceExample } from '../example.ts'
import clusterIp from './cluster-ip.ts'
import port from './port.ts'

export default defineRule<PolicyContext>()({
  id: 'netpol/service-port',
  severity: 'warning',
  docs: {
    finds: "A rule that uses a Service's port or address, although policies only see the port and address of the pod.",
    why:
      "A connection to a Service is redirected to a pod and its targetPort before policies are applied. So policies never see the Service's port. With most network plugins, they do not see the Service's cluster IP either.\n\n" +
      "If the rule applies to all pods of a namespace, a Service's port is reported with the severity information, because a pod that is not in the checked files may listen on that port. If the rule also allows the targetPort, the Service's port is only redundant, and is reported at most as a hint.",
    exceptions: [
      'The Service or its pods are not in the checked files.',
      'The number is also a container port of the destination pods, or the targetPort of one of their Services.',
      'The rule is an egress rule that allows several ports to every pod in the cluster.',
      'The ipBlock that contains the cluster IP is wider than /24 (/120 for IPv6), so it was probably not written for this Service.',
    ],
    fixes:
      "For a port, the quick fix replaces the Service's port with its targetPort. For a cluster IP, the quick fix replaces the ipBlock with the Service's selector. The fix for a cluster IP is not applied automatically.",
    bad: joinDocuments(webPortPolicyExample(80), WEB_DEPLOYMENT, webServiceExample()),
    good: joinDocuments(webPortPolicyExample(8080), WEB_DEPLOYMENT, webServiceExample()),
  },
  checks: [port, clusterIp],
})
