// kube-router's controller for NetworkPolicies alone, as K3s runs it on each node. No listener.
// Usage: network-policies <kubeconfig> <node name>
package main

import (
	"log"
	"os"
	"sync"

	"github.com/cloudnativelabs/kube-router/v2/pkg/controllers/netpol"
	"github.com/cloudnativelabs/kube-router/v2/pkg/healthcheck"
	"github.com/cloudnativelabs/kube-router/v2/pkg/options"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/clientcmd"
)

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func main() {
	client := kubernetes.NewForConfigOrDie(must(clientcmd.BuildConfigFromFlags("", os.Args[1])))
	config := options.NewKubeRouterConfig()
	config.HostnameOverride, config.EnableIPv4, config.ClusterIPCIDRs = os.Args[2], true, []string{"10.43.0.0/16"}
	factory := informers.NewSharedInformerFactory(client, 0)
	pods, namespaces := factory.Core().V1().Pods().Informer(), factory.Core().V1().Namespaces().Informer()
	policies := factory.Networking().V1().NetworkPolicies().Informer()
	factory.Start(nil)
	factory.WaitForCacheSync(nil)
	tables, sets, err := netpol.NewIPTablesHandlers(config)
	must(0, err)
	controller := must(netpol.NewNetworkPolicyController(client, config, pods, policies, namespaces, new(sync.Mutex), tables, sets))
	pods.AddEventHandler(controller.PodEventHandler)
	namespaces.AddEventHandler(controller.NamespaceEventHandler)
	policies.AddEventHandler(controller.NetworkPolicyEventHandler)
	heartbeats, running := make(chan *healthcheck.ControllerHeartbeat), new(sync.WaitGroup)
	running.Add(1)
	go controller.Run(heartbeats, nil, running)
	for range heartbeats {
	}
}
