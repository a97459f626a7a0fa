apiVersion: v2
name: evenkeel
description: A replicated database that implements the DynamoDB API
type: application
version: 0.7.0
appVersion: 0.7.0
kubeVersion: ">=1.33.0-0"
annotations:
  licenses: Apache-2.0
