apiVersion: v2
name: carillon
description: A replicated job scheduler
type: application
version: 0.6.0
appVersion: 0.6.0
kubeVersion: ">=1.25.0-0"
keywords: [scheduler, cron, jobs, queue]
