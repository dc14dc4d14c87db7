package internal

// +kubebuilder:rbac:groups="",resources=configmap,verbs=get;list;watch

func Reconcile() {}
