"""Runs GPUStack's command. Its subprocesses fork from one that has imported it, which saves most of their time."""

import multiprocessing

if __name__ == "__main__":
    from gpustack.main import main

    multiprocessing.set_start_method("forkserver")
    multiprocessing.set_forkserver_preload(["gpustack.main"])
    multiprocessing.set_start_method = lambda *_: None
    main()
