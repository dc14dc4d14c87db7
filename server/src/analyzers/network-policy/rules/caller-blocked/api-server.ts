import { isApiClient } from '../../../../cluster/api-client.ts'
import { atEntry } from '../../../../yaml/path.ts'
import { defineCheck } from '../../../contract/rule.ts'
import type { PolicyContext } from '../../analysis/policy-context.ts'
import { selectedPods } from '../../analysis/selected-pods.ts'
import { API_SERVER_ENTITY, findApiService } from '../../evaluate/api-server.ts'
import { isolatesDirection } from '../../model/defaults.ts'
import { allowEntityAdvice } from '../../model/words.ts'
import { allowApiServerFix, findApiServerAttempts, isCutOffFromApiServer } from './api-server-egress.ts'

export default defineCheck<PolicyContext>()({
  messages: {
    selector: 'This does not allow kube-apiserver: selectors only match the pod network. {advice}.',
    address: 'Most network plugins never match the cluster IP of kube-apiserver. {advice}.',
  },
  check(context, { report }) {
    const { policy, object, cluster, index } = context
    if (policy.incomplete || !isolatesDirection(policy, 'Egress')) return
    // If the files have the Service, another rule reports its cluster IP.
    const attempts = findApiServerAttempts(policy, context).filter(
      ({ peer }) => !peer.ipBlock || !cluster.memo(findApiService),
    )
    const attempt = attempts.find(({ isCertain }) => isCertain) ?? attempts[0]
    if (!attempt) return
    const { peer, isCertain } = attempt
    const blockedPod = selectedPods(context).find(
      pod => (isCertain || (pod.workload && isApiClient(pod.workload, cluster))) && isCutOffFromApiServer(pod, context),
    )
    if (!blockedPod) return
    const advice = index.isCilium
      ? allowEntityAdvice(`the entity ${API_SERVER_ENTITY}`)
      : 'Allow the endpoint addresses of Service "kubernetes"'
    report(
      peer.ipBlock ? 'address' : 'selector',
      atEntry(peer.path),
      { advice },
      { severity: isCertain ? 'warning' : 'information', fixes: [allowApiServerFix({ policy, object }, context)] },
    )
  },
})
