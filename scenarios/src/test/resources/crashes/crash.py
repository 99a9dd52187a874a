# Fails in the way that its argument names, after a second.
import asyncio, logging, multiprocessing, os, signal, sys, threading, time, traceback

def raises():
    {}['order']

def chains():
    try:
        raises()
    except KeyError as e:
        raise RuntimeError('no such order') from e

def in_thread():
    threading.Thread(target=raises, name='consumer').start()

def in_child():
    multiprocessing.get_context('fork').Process(target=raises, name='child').start()

def in_task():
    async def main():
        raises()
    asyncio.run(main())

def asserts():
    assert 1 < 0, 'the balance is negative'

def logs_assertion():
    try:
        asserts()
    except AssertionError:
        logging.exception('request failed')

def prints():
    try:
        raises()
    except KeyError:
        traceback.print_exc()

def logs_and_exits():
    raise ConnectionError('the database is down')

def crashes():
    os.kill(os.getpid(), signal.SIGSEGV)

time.sleep(1)
try:
    globals()[sys.argv[1]]()
except ConnectionError:
    logging.exception('giving up')
    sys.exit(1)
