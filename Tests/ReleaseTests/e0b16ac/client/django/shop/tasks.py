from django.tasks import task

from carillon.django import current_context, job


@task
def charge(amount, currency="EUR"):
    return {"charged": f"{amount} {currency}", "job": current_context().job}


@job(timeout=600, schedules={"leap": {"cron": "0 3 29 2 *", "payload": {"kwargs": {"above": 100}}}})
@task
async def count(above=0):
    return above + 1


@job(name="shop.tasks.former_name", retry={"delay": 0.01}, retries=1)
@task(takes_context=True)
def flaky(context, failures):
    if context.attempt <= failures:
        raise ValueError("no such account")
    return context.attempt
