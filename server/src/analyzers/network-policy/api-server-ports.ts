/** Clients dial port 443 of the Service, but in most clusters policies see 6443, on which kube-apiserver listens. */
export const API_SERVER_PORTS = [443, 6443].map(port => ({ protocol: 'TCP' as const, port }))
