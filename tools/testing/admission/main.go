// Evaluates ValidatingAdmissionPolicies with the code of the API server, for AdmissionSimulator. It reads a JSON list of
// {policies, bindings, namespaces, requests}, and prints each request's name with "allowed" or the denial message.
package main

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"strings"
	"time"

	admv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apiserver/pkg/admission"
	"k8s.io/apiserver/pkg/admission/plugin/policy/validating"
	"k8s.io/apiserver/pkg/authentication/user"
	"k8s.io/apiserver/pkg/authorization/authorizer"
	dynamicfake "k8s.io/client-go/dynamic/fake"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes/fake"
	"k8s.io/client-go/kubernetes/scheme"
)

type request struct {
	Name, Operation, Resource, Sub, User string
	Kind, Group, Version                 string
	Namespace                            string
	ObjectName                           string
	Object, OldObject                    map[string]any
	Options                              map[string]any
}
type input struct {
	Policies   []admv1.ValidatingAdmissionPolicy
	Bindings   []admv1.ValidatingAdmissionPolicyBinding
	Namespaces []corev1.Namespace
	Requests   []request
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}

func main() {
	in := bufio.NewReader(os.Stdin)
	var docs []input
	must(json.NewDecoder(in).Decode(&docs))
	for _, doc := range docs {
		if len(doc.Requests) > 0 {
			decide(doc)
		}
	}
}

func decide(doc input) {
	var objects []runtime.Object
	for i := range doc.Policies {
		// As the API server's defaults.
		c := doc.Policies[i].Spec.MatchConstraints
		if c.ObjectSelector == nil {
			c.ObjectSelector = &metav1.LabelSelector{}
		}
		objects = append(objects, &doc.Policies[i])
	}
	for i := range doc.Bindings {
		objects = append(objects, &doc.Bindings[i])
	}
	for i := range doc.Namespaces {
		n := &doc.Namespaces[i]
		if n.Labels == nil {
			n.Labels = map[string]string{}
		}
		n.Labels["kubernetes.io/metadata.name"] = n.Name
		objects = append(objects, &doc.Namespaces[i])
	}
	client := fake.NewSimpleClientset(objects...)
	factory := informers.NewSharedInformerFactory(client, 0)
	plugin, err := validating.NewPlugin(nil)
	must(err)
	stop := make(chan struct{})
	defer close(stop)
	plugin.SetExternalKubeInformerFactory(factory)
	plugin.SetExternalKubeClientSet(client)
	plugin.SetRESTMapper(meta.NewDefaultRESTMapper(nil))
	plugin.SetDynamicClient(dynamicfake.NewSimpleDynamicClient(scheme.Scheme))
	plugin.SetDrainedNotification(stop)
	plugin.SetAuthorizer(authorizer.AuthorizerFunc(func(context.Context, authorizer.Attributes) (authorizer.Decision, string, error) {
		return authorizer.DecisionAllow, "", nil
	}))
	must(plugin.ValidateInitialization())
	factory.Start(stop)
	factory.WaitForCacheSync(stop)
	for !plugin.WaitForReady() {
		time.Sleep(10 * time.Millisecond)
	}
	time.Sleep(20 * time.Millisecond)
	for _, r := range doc.Requests {
		var object, old runtime.Object
		if r.Object != nil {
			object = &unstructured.Unstructured{Object: r.Object}
		}
		if r.OldObject != nil {
			old = &unstructured.Unstructured{Object: r.OldObject}
		}
		var options runtime.Object
		switch r.Operation {
		case "DELETE":
			o := &metav1.DeleteOptions{}
			raw, _ := json.Marshal(r.Options)
			must(json.Unmarshal(raw, o))
			options = o
		case "UPDATE":
			options = &metav1.UpdateOptions{}
		default:
			options = &metav1.CreateOptions{}
		}
		kind := schema.GroupVersionKind{Group: r.Group, Version: r.Version, Kind: r.Kind}
		if r.Sub == "scale" {
			kind.Group = "autoscaling"
		}
		attrs := admission.NewAttributesRecord(object, old, kind, r.Namespace, r.ObjectName,
			schema.GroupVersionResource{Group: r.Group, Version: r.Version, Resource: r.Resource}, r.Sub,
			admission.Operation(r.Operation), options, false, &user.DefaultInfo{Name: r.User})
		err := plugin.Validate(context.Background(), attrs, admission.NewObjectInterfacesFromScheme(scheme.Scheme))
		if err == nil {
			fmt.Printf("%s: allowed\n", r.Name)
		} else {
			text := err.Error()
			if i := strings.Index(text, "denied request: "); i >= 0 && os.Getenv("WHOLE") == "" {
				text = text[i+len("denied request: "):]
			}
			fmt.Printf("%s: %s\n", r.Name, text)
		}
	}
}
