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
    why: 'Before policies are applied, a connection to a Service is redirected to a pod and its targetPort. Policies never see the Service port, and with most network plugins they do not see its cluster IP either.',
    exceptions: [
      'Services and pods that are not in the checked files, ports that a container has or that a Service targets, egress on several ports to every pod of the cluster, and ranges wider than /24. If the rule applies to all pods of a namespace, a port is information, because the files may not contain all of them. If the rule also allows the port of the pods, it is a hint.',
    ],
    fixes:
      "Changes the port to that of the pods. Replaces an ipBlock with the Service's selector, which is not applied automatically.",
    bad: joinDocuments(webPortPolicyExample(80), WEB_DEPLOYMENT, webServiceExample()),
    good: joinDocuments(webPortPolicyExample(8080), WEB_DEPLOYMENT, webServiceExample()),
  },
  checks: [port, clusterIp],
})
