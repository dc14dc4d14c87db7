@rem Stands in for VS Code's executable on Windows. See main.ts.
@"%WHICHRULE_TEST_NODE%" --import "%WHICHRULE_TEST_LOADER%" "%~dp0main.ts" %*
