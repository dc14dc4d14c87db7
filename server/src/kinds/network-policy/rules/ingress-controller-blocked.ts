import { atEntry } from '../../../yaml/path.ts'
import { joinDocuments } from '../../access-lists/examples.ts'
import { defineRule } from '../../rule.ts'
import { allowCaller, blockedPorts, ingressPlace } from '../allow-caller.ts'
import { namespaceOf } from '../defaults.ts'
import { networkPolicyExample } from '../example.ts'
import type { PolicyContext } from '../policy-context.ts'

export default defineRule<PolicyContext>()({
  id: 'netpol/ingress-controller-blocked',
  severity: 'warning',
  docs: {
    finds: 'Pods that serve an Ingress or a Gateway route but accept no traffic from outside their namespace.',
    why: 'Requests to an Ingress or a Gateway reach the pods from the controller, which usually runs in its own namespace or in the host network. If the pods accept traffic only from their own namespace, the controller cannot connect and returns an error (502 or 504).',
    ignores:
      "Pods with a rule for that port that allows every peer, another namespace or addresses; rules for pods that look like a controller; Gateways in the pods' namespace if a rule allows pods from it; and routes whose Service or pods are not in the checked files. Nothing is reported if templates, patches or policies of other engines can change the result.",
    fixes: "Allows the controller's namespace, if it is in the checked files. Not applied automatically.",
    bad: joinDocuments(
      networkPolicyExample(`podSelector:
  matchLabels:
    app: web
policyTypes: [Ingress]
ingress:
  - from:
      - podSelector: {}`),
      `apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: web
  namespace: shop
spec:
  defaultBackend:
    service:
      name: web
      port:
        number: 80
---
apiVersion: v1
kind: Service
metadata:
  name: web
  namespace: shop
spec:
  selector:
    app: web
  ports:
    - port: 80
      targetPort: 8080
---
apiVersion: v1
kind: Pod
metadata:
  name: web
  namespace: shop
  labels:
    app: web
`,
    ),
    good: joinDocuments(
      networkPolicyExample(`podSelector:
  matchLabels:
    app: web
policyTypes: [Ingress]
ingress:
  - from:
      - podSelector: {}
  - from:
      - namespaceSelector:
          matchLabels:
            kubernetes.io/metadata.name: ingress-nginx
    ports:
      - port: 8080`),
      `apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: web
  namespace: shop
spec:
  defaultBackend:
    service:
      name: web
      port:
        number: 80
---
apiVersion: v1
kind: Service
metadata:
  name: web
  namespace: shop
spec:
  selector:
    app: web
  ports:
    - port: 80
      targetPort: 8080
---
apiVersion: v1
kind: Pod
metadata:
  name: web
  namespace: shop
  labels:
    app: web
`,
    ),
  },
  messages: {
    blocked:
      '{kind} "{name}" fails for Service "{service}": no rule allows the ingress controller to reach these pods on {ports}.',
  },
  check(review, { report }) {
    const { policy } = review
    for (const blocked of review.blockedRoutes(review, namespaceOf(policy))) {
      const { route, backend } = blocked
      if (route.caller !== 'controller') continue
      const { kind, name, object } = route
      const related = {
        object,
        at: atEntry(backend.path),
        message: `This sends requests to Service "${backend.service}".`,
      }
      report(
        'blocked',
        ingressPlace(review),
        { kind, name, service: backend.service, ports: blockedPorts(blocked) },
        { related: [related], fixes: allowCaller(blocked, review) },
      )
    }
  },
})
