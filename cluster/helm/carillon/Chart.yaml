apiVersion: v2
name: carillon
description: A replicated job scheduler
type: application
version: 0.7.0-dev
appVersion: 0.7.0-dev
kubeVersion: ">=1.25.0-0"
keywords: [scheduler, cron, jobs, queue]
