"""The settings of the application that program.py tests. Its database is in the working directory."""

import os

INSTALLED_APPS = ["carillon.django", "shop"]
DATABASES = {"default": {"ENGINE": "django.db.backends.sqlite3", "NAME": "shop.sqlite3",
                         "OPTIONS": {"timeout": 120, "transaction_mode": "IMMEDIATE"}}}
TIME_ZONE = "Europe/Berlin"
TASKS = {"default": {
    "BACKEND": "carillon.django.backend.CarillonBackend",
    "OPTIONS": {"NAME": "mysite", "JOBS": {"retries": 2, "timezone": TIME_ZONE},
                "TIMEOUT": float(os.environ.get("ENQUEUE_TIMEOUT", "60"))},
}}
