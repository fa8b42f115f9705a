apiVersion: v2
name: torc
description: A distributed cache that speaks Redis's protocol
type: application
version: 1.3.0
appVersion: 1.3.0
kubeVersion: ">=1.31.0-0" # pods that are numbered from 1
