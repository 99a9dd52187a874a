"""A Django service that stores the body of each request in SQLite."""

import json

from django.conf import settings
from django.core.wsgi import get_wsgi_application
from django.db import connection
from django.http import JsonResponse
from django.urls import path

settings.configure(
    ALLOWED_HOSTS=["*"],
    DATABASES={"default": {"ENGINE": "django.db.backends.sqlite3", "NAME": "items.db"}},
    ROOT_URLCONF=__name__,
    SECRET_KEY="benchmark",
)


def store(request):
    item = json.loads(request.body)
    with connection.cursor() as cursor:
        cursor.execute("CREATE TABLE IF NOT EXISTS items (key, value)")
        cursor.execute("INSERT INTO items VALUES (%s, %s)", [item["key"], item["value"]])
    return JsonResponse(item)


urlpatterns = [path("items", store)]
application = get_wsgi_application()
